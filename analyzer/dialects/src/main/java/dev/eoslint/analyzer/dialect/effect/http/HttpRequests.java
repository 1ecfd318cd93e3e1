package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.DroppedResults;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes HTTP requests by their verb (RFC 9110, 9.2: safe and idempotent methods), the path of a
 * POST that only asks, and the key that they carry.
 */
public final class HttpRequests {

  private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

  private HttpRequests() {}

  /** Describes the request that {@code draft} describes and {@code request} sends. */
  public static WriteDescription describe(Draft draft, Invocation request) {
    Optional<String> verb = draft.verb();
    if (verb.isEmpty()) {
      return unseen(draft, request);
    } else if (isMislabelled(verb.get(), draft, request)) {
      return WriteDescription.unknown(Basis.UNKNOWN_CODE).carrying(draft.keys(request));
    } else if (SAFE.contains(verb.get())) {
      return WriteDescription.read();
    } else if (verb.get().equals("DELETE")) {
      return WriteDescription.set();
    } else if (verb.get().equals("PUT")) {
      // A path that ends in a command, such as "/cards/transfer", names no resource to overwrite.
      return draft
              .url()
              .flatMap(url -> lastSegment(url.asValue()))
              .filter(name -> OperationName.of(name).adds())
              .isPresent()
          ? WriteDescription.unknown(Basis.UNKNOWN_EFFECT).carrying(draft.keys(request))
          : new PutRequests(draft, request, ownNames(draft, request).toList()).describe();
    } else if (draft.asksForToken()) {
      return WriteDescription.read();
    } else if (Queries.fetchesCredential(draft, request)) {
      return WriteDescription.apparentRead();
    } else if (draft.mayHideKey(request)) {
      return unseen(draft, request);
    } else if (draft.body().filter(body -> Queries.isGraphQl(body, request.state())).isPresent()) {
      return WriteDescription.read();
    } else if (draft.url().filter(url -> asks(url)).isPresent()) {
      // A connection that is written to gives its answer in a later call.
      return DroppedResults.includes(request) && !request.typeName().endsWith("URLConnection")
          ? WriteDescription.unknown(Basis.SEEMS_REPEATABLE).carrying(draft.keys(request))
          : draft.url().filter(HttpRequests::searches).isPresent()
              ? WriteDescription.apparentRead()
              : WriteDescription.read().basedOn(Basis.UNKNOWN_EFFECT);
    } else if (Queries.isMadeByQuery(request) && pathAsks(draft)) {
      return WriteDescription.apparentRead();
    } else if ((Queries.isMadeByQuery(request) && !isCommandInTransaction(draft, request))
        || draft.body().filter(body -> Queries.carriesNothing(body, request)).isPresent()) {
      // A method's name or shape is too little for a verdict.
      return WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    }
    String reason =
        verb.get().equals("POST")
            ? "a retry repeats the POST"
            : "a retry applies the %s again".formatted(verb.get());
    boolean expectsConflict =
        request.frame().handled().stream().anyMatch(caught -> caught.endsWith("Conflict"));
    if (expectsConflict) {
      reason += ", unless the receiver rejects it as a conflict";
    }
    // HTTP lets a PATCH add to what is there, but nearly every one sets values.
    boolean sets =
        verb.get().equals("PATCH")
            ? namesOf(draft, request).noneMatch(HttpRequests::namesCommand)
            : draft
                .call()
                .filter(
                    call -> Guess.STATE_SETTING_CALL.matches(call) || endsInQuery(call, request))
                .isPresent();
    return draft
        .protecting(WriteDescription.add(reason), request)
        .basedOn(expectsConflict || sets ? Basis.SEEMS_REPEATABLE : Basis.CODE);
  }

  /**
   * Returns whether the name of a PUT or PATCH is a command such as "reserve" or "addLine". To save
   * or upload is what such a request does anyway.
   */
  static boolean namesCommand(String name) {
    OperationName operation = OperationName.of(name);
    return Guess.AMOUNT_CHANGING_METHOD.matches(name)
        || (operation.mayAdd() && !operation.hasOnly(Guess.STORING_VERB));
  }

  /**
   * Returns what the code calls a request: its client's method, the end of its path, and the method
   * that sends it.
   */
  private static Stream<String> namesOf(Draft draft, Invocation request) {
    return Stream.concat(
        ownNames(draft, request),
        request
            .frame()
            .method()
            .map(method -> method.declaration().name())
            .filter(name -> !Guess.TRANSPORT_METHOD.matches(name))
            .stream());
  }

  private static Stream<String> ownNames(Draft draft, Invocation request) {
    return Stream.concat(
        request.type().flatMap(JavaType::symbol).map(client -> request.method()).stream(),
        draft.url().flatMap(url -> lastSegment(url.asValue())).stream());
  }

  /** As in {@code addresses.postcodeValidate(code)}, whose answer is used. */
  private static boolean endsInQuery(String call, Invocation request) {
    return Guesser.SILENT.ends(Guess.ASKING_VERB, call)
        && Guesser.SILENT.ends(Guess.QUERY_PATH_WORD, call)
        && !OperationName.of(request.method()).adds()
        && !DroppedResults.includes(request);
  }

  /** A POST to "/charges" is no query, whatever the method around it is called. */
  private static boolean isCommandInTransaction(Draft draft, Invocation request) {
    return KafkaTransactions.surround(request)
        && draft
            .url()
            .flatMap(url -> lastSegment(url.asValue()))
            .filter(noun -> OperationName.of(noun.replaceFirst("(ment)?s?$", "")).changes())
            .isPresent();
  }

  /** Describes a request whose verb or headers come from code that is not seen. */
  private static WriteDescription unseen(Draft draft, Invocation request) {
    boolean mild =
        draft.url().filter(url -> asks(url)).isPresent()
            || Queries.isMadeByQuery(request)
            || IdempotencyNames.isKeyUsedIn(request.frame().entered());
    return WriteDescription.unknown(
            mild
                ? Basis.SEEMS_REPEATABLE
                : draft.verb().equals(Optional.of("POST"))
                        || namesOf(draft, request)
                            .anyMatch(name -> OperationName.of(name).namesAct())
                    ? Basis.UNKNOWN_CONTENT
                    : Basis.UNKNOWN_EFFECT)
        .carrying(draft.keys(request));
  }

  /**
   * Servers also take a PUT or a GET for "/stock/decrease", against the standard.
   * "/withdraw-history" is still a query.
   */
  private static boolean isMislabelled(String verb, Draft draft, Invocation request) {
    return ownNames(draft, request)
        .filter(Guess.AMOUNT_CHANGING_METHOD::matches)
        .anyMatch(name ->
            verb.equals("PUT")
                || (verb.equals("GET")
                    && (Words.of(name).size() == 1 || DroppedResults.includes(request))));
  }

  /** Looks at the first and last word of the last segment of the path. */
  private static boolean asks(AbstractValue url) {
    List<String> words = OperationName.of(lastSegment(url.asValue()).orElse("")).words();
    // "/send-token" and "/validate-and-charge" do more than ask, unlike "/payment-search".
    OperationName name = new OperationName(words, Guesser.SILENT);
    return !words.isEmpty()
        && !(name.changes() && !words.contains("search"))
        && (Guess.QUERY_PATH_WORD.matches(words.get(0))
            || Guess.QUERY_PATH_WORD.matches(words.get(words.size() - 1)));
  }

  /** Returns whether the path ends in a verb that asks, as "/shippers/list" does. */
  private static boolean pathAsks(Draft draft) {
    return draft
        .url()
        .flatMap(url -> lastSegment(url.asValue()))
        .map(OperationName::of)
        .filter(name -> name.words().size() == 1 && name.asks())
        .isPresent();
  }

  /** Returns whether the path names a search. A validation or a login may also change something. */
  private static boolean searches(AbstractValue url) {
    return Words.of(lastSegment(url.asValue()).orElse("")).stream()
        .anyMatch(Guess.SEARCH_PATH_WORD::matches);
  }

  private static Optional<String> lastSegment(Value url) {
    Value last = url;
    if (url instanceof Value.Composite composite) {
      last =
          composite.parts().stream()
              .filter(part -> part.text().filter(text -> text.contains("?")).isPresent())
              .findFirst()
              .orElse(composite.parts().get(composite.parts().size() - 1));
    } else if (url instanceof Value.External external) {
      last = external.defaultValue().orElse(url);
    }
    return last.text().map(HttpRequests::lastSegment);
  }

  private static String lastSegment(String text) {
    String path = text.split("[?#]", 2)[0].replaceAll("/+$", "");
    return Folders.name(path);
  }
}
