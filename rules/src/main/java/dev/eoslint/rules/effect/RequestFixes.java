package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.List;
import java.util.Optional;

/** Suggests an idempotency key for a request, in the spelling of its client. */
record RequestFixes(EventKey key, Effect request) {
  private static final String HEADER =
      "Send an 'Idempotency-Key' header, and make sure that the server skips a known key.";

  SuggestedFix forHttp() {
    if (request.basis() == Effect.Basis.IGNORED_KEY) {
      return SuggestedFix.of(
          "Have the endpoint read the header and store the key in the same transaction as its change. For a known key, it must skip the change and give the same answer.");
    } else if (key.callOf(request).filter(FixContext.Call::inTask).isPresent()) {
      // The key of one record would make the server drop the others.
      return SuggestedFix.of(
          "If this task collects several records into one request, have the server skip each known record by its own id. Otherwise, "
              + Words.decapitalized(HEADER));
    }
    return SuggestedFix.choose(
            header()
                .map(code -> CandidateFix.inJava(HEADER, key.withRecord(request, code), List.of()))
                .stream()
                .toList(),
            HEADER + " " + key.choice(request))
        .under(key.cause("makes HTTP requests that a retry repeats"));
  }

  private Optional<String> header() {
    String call = request.call();
    String arguments = "(\"Idempotency-Key\", %s)".formatted(key.at(request));
    // Apache's HttpClient shares its name with that of the JDK, but its requests have no header().
    if (call.equals("HttpClient.execute")) {
      return Optional.of(
          key.callOf(request).flatMap(FixContext.Call::argument).orElse("<request>")
              + ".setHeader"
              + arguments
              + ";");
    }
    return switch (call.substring(0, Math.max(0, call.indexOf('.')))) {
      case "RestTemplate", "RestOperations" ->
          Optional.of(
              """
              // Send them as new HttpEntity<>(body, %1$s), or set it on the headers that you have
              HttpHeaders %1$s = new HttpHeaders();
              %1$s.set%2$s;
              """
                  .formatted(new CallVariables(key, request).name("keyHeaders"), arguments));
      case "RestClient", "WebClient", "HttpClient", "OkHttpClient" ->
          Optional.of(".header" + arguments);
      case "HttpURLConnection" ->
          Optional.of(
              "// Before it connects\n"
                  + key.callOf(request).flatMap(FixContext.Call::receiver).orElse("<connection>")
                  + ".setRequestProperty"
                  + arguments
                  + ";");
      default ->
          key.callOf(request)
              .filter(FixContext.Call::mappedBySpring)
              .map(any ->
                  """
                  // Add to %s: @RequestHeader("Idempotency-Key") String idempotencyKey, and pass
                  %s
                  """
                      .formatted(call, key.at(request)));
    };
  }
}
