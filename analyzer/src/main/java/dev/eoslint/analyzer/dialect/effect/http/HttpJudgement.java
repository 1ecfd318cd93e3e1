package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.DroppedResults;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.idempotency.Randomness;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges HTTP requests by their verb (RFC 9110, 9.2: safe and idempotent methods), the path of a
 * POST that only asks, and the key that they carry.
 */
public final class HttpJudgement {

  private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");
  private static final Set<String> IDEMPOTENT = Set.of("PUT", "DELETE");

  private HttpJudgement() {}

  /** Judges the request that {@code draft} describes and {@code request} sends. */
  public static Judgement of(Draft draft, Invocation request) {
    Optional<String> verb = draft.verb();
    if (verb.isEmpty()) {
      return unseen(draft, request);
    } else if (SAFE.contains(verb.get())) {
      return Judgement.reads();
    } else if (IDEMPOTENT.contains(verb.get())) {
      return underOtherAddress(verb.get(), draft).orElseGet(Judgement::repeats);
    } else if (draft.asksForToken()) {
      return Judgement.reads();
    } else if (draft.mayHideKey(request)) {
      return unseen(draft, request);
    } else if (draft.body().filter(body -> Queries.isGraphQl(body, request.state())).isPresent()) {
      return Judgement.reads();
    } else if (draft.url().filter(url -> asks(url)).isPresent()) {
      // A connection that is written to gives its answer in a later call.
      return DroppedResults.includes(request) && !request.typeName().endsWith("URLConnection")
          ? Judgement.undecided(Basis.SEEMS_REPEATABLE).keyedBy(draft.evidence(request))
          : Judgement.seemsToRead();
    } else if ((Queries.isMadeByQuery(request) && !isCommandInTransaction(draft, request))
        || draft.body().filter(body -> Queries.carriesNothing(body, request)).isPresent()) {
      // A method's name or shape is too little for a verdict.
      return Judgement.undecided(Basis.SEEMS_REPEATABLE);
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
    return Judgement.adds(reason)
        .with(draft.evidence(request))
        .basedOn(
            expectsConflict || verb.get().equals("PATCH") ? Basis.SEEMS_REPEATABLE : Basis.CODE);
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

  /** Judges a request whose verb or headers come from code that is not seen. */
  private static Judgement unseen(Draft draft, Invocation request) {
    boolean mild =
        draft.url().filter(url -> asks(url)).isPresent()
            || Queries.isMadeByQuery(request)
            || IdempotencyNames.isKeyUsedIn(request.frame().entered());
    return Judgement.undecided(mild ? Basis.SEEMS_REPEATABLE : Basis.UNKNOWN_CONTENT)
        .keyedBy(draft.evidence(request));
  }

  /** An address that is new at each execution makes another resource of each PUT. */
  private static Optional<Judgement> underOtherAddress(String verb, Draft draft) {
    return draft
        .url()
        .filter(url -> verb.equals("PUT") && !draft.isPartlyUnseen())
        .flatMap(url -> randomPartOfPath(url.asValue()))
        .map(
            random ->
                Judgement.adds(
                    "a retry sends the PUT to a different URL because of '%s'".formatted(random)));
  }

  private static Optional<String> randomPartOfPath(Value url) {
    if (!(url instanceof Value.Composite composite)) {
      return Optional.empty();
    }
    return composite.parts().stream()
        .takeWhile(part -> part.text().filter(text -> text.contains("?")).isEmpty())
        .flatMap(part -> Randomness.of(AbstractValue.of(part)).stream())
        .findFirst();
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
    return last.text().map(HttpJudgement::lastSegment);
  }

  private static String lastSegment(String text) {
    String path = text.split("[?#]", 2)[0].replaceAll("/+$", "");
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
