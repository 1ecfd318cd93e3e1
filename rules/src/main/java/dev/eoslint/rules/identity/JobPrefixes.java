package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The problems of the prefixes from which the sinks of checkpointed jobs make transactional ids.
 *
 * <p>Source: {@code KafkaSinkBuilder.setTransactionalIdPrefix} of Flink: a prefix must be unique
 * across all sinks on a cluster, and stay the same when the job restarts.
 */
final class JobPrefixes {

  private static final String HARM =
      "fence each other and abort each other's transactions, even those of a completed checkpoint.";

  static final String OWN_PREFIX =
      "Give each sink a constant prefix of its own, such as <job>-<sink>.";

  private JobPrefixes() {}

  /** Reports the default prefix, and a hard-coded prefix in code that several jobs can share. */
  static Optional<Problem> constant(Identities.Identified sink, KafkaApplication application) {
    if (withDefault(sink, application).isPresent()) {
      return Optional.of(
          problem(
              sink,
              "is the same in every job that sets none",
              "Two such jobs on one cluster",
              application));
    }
    return Optional.of(
            problem(
                    sink,
                    "is the same in every job that builds this sink",
                    "Two such jobs on one cluster",
                    application)
                .withFix("Let each job pass a prefix of its own.")
                .withSeverity(Severity.INFO))
        .filter(any ->
            !isBesideMain(sink, application)
                && sink.identity().value().origins().stream().allMatch(Site::isInCode));
  }

  /** A helper in the file of a job belongs to that job. */
  private static boolean isBesideMain(Identities.Identified sink, KafkaApplication application) {
    return application.producers().stream()
        .anyMatch(other ->
            !other.programs().isEmpty()
                && other.creation().file().equals(sink.producer().creation().file()));
  }

  /** Returns the problem of a prefix that two sinks of one job have. */
  static Problem shared(Identities.Shared shared, KafkaApplication application) {
    return problem(
            shared.identified(), "is shared by several sinks of one job", "The sinks", application)
        .withRelated(shared.several().site(), "the other sink");
  }

  /** Returns the problem of a prefix that two jobs have. */
  static Problem reused(
      Identities.Identified sink, Identities.Identified other, KafkaApplication application) {
    List<String> programs =
        Stream.of(sink, other)
            .flatMap(each -> each.producer().programs().stream())
            .map(name -> "'" + Words.afterLastDot(name) + "'")
            .distinct()
            .sorted()
            .limit(2)
            .toList();
    String jobs = programs.size() == 2 ? String.join(" and ", programs) : "the jobs";
    return problem(sink, "is also used by another job", "On one cluster, " + jobs, application)
        .withRelated(other.identity().site(), "the other job's prefix");
  }

  private static Problem problem(
      Identities.Identified sink, String fault, String victims, KafkaApplication application) {
    Optional<CheckpointedJob.Sink> defaulted = withDefault(sink, application);
    String subject =
        defaulted.isPresent()
            ? "The default transaction id prefix '%s'".formatted(sink.identity().value().display())
            : IdentityText.subject(sink.identity());
    return Problem.at(sink.identity().site(), "%s %s.".formatted(subject, fault))
        .withWhy(victims + " " + HARM)
        .withFix(
            defaulted
                .map(each ->
                    "Add %s, unique on the cluster and stable across restarts."
                        .formatted(each.spelling().prefix()))
                .orElse(OWN_PREFIX))
        .withRelated(sink.producer().creation(), "the sink");
  }

  private static Optional<CheckpointedJob.Sink> withDefault(
      Identities.Identified sink, KafkaApplication application) {
    return application.jobs().stream()
        .flatMap(job -> job.sinks().stream())
        .filter(each ->
            each.creation().equals(sink.producer().creation())
                && each.site().equals(sink.identity().site()))
        .filter(each -> each.prefix() == CheckpointedJob.Prefix.SHARED_DEFAULT)
        .findFirst();
  }
}
