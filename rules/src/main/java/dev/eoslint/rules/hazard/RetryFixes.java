package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.RetryContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the loss of a record where the {@link RetryContext} makes the usual fix wrong. */
public record RetryFixes(List<RetryContext> contexts) {
  public static RetryFixes of(KafkaApplication application) {
    return new RetryFixes(application.flows().stream().map(flow -> flow.retries()).toList());
  }

  /** Returns the framework's words for a swallowed failure, with the fix of {@link #inLoop}. */
  Explanation wordsFor(ProvenHarm swallowed) {
    Explanation words = swallowed.explanation();
    return inLoop(swallowed).map(words::withFix).orElse(words);
  }

  /** Returns the fix for a catch block whose loop would repeat its earlier calls in a retry. */
  public Optional<String> inLoop(ProvenHarm swallowed) {
    return contexts.stream()
            .flatMap(context -> context.handlersInLoops().stream())
            .anyMatch(swallowed.site()::contains)
        ? Optional.of(
            "Send the failed element to a topic from which it is retried alone, since a retry of the whole record would repeat the call for the earlier elements.")
        : Optional.empty();
  }

  /** Returns the problem of a retry that cannot do its work, since the data for that is gone. */
  Optional<Problem> afterRemoval(ProvenHarm harm) {
    return switch (harm.kind()) {
      case SEND_SKIPPED -> afterRemoval(harm.other(), harm, "this send");
      case MARKED_EARLY -> afterRemoval(harm.site(), harm, "its remaining work");
      default -> Optional.empty();
    };
  }

  private Optional<Problem> afterRemoval(Site lookup, ProvenHarm harm, String work) {
    return contexts.stream()
        .flatMap(context -> Stream.ofNullable(context.removals().get(lookup)))
        .findFirst()
        .map(removal ->
            Problem.at(
                    harm.site(),
                    "A retry skips %s, because the first attempt has removed the entry that it looks up."
                        .formatted(work))
                .withWhy(
                    "A failure does not put the entry back, so the record is committed without its output.")
                .withFix(
                    "Only read the entry here, and remove it once the record is committed, as in a listener on the output topic. An entry of a cache can expire instead.")
                .withRelated(lookup, "looks the entry up")
                .withRelated(removal, "removes the entry")
                .withPath(harm.path()));
  }
}
