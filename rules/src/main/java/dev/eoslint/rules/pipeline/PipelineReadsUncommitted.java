package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A rule that reports the consumer of a transactional pipeline that reads uncommitted records.
 *
 * <p>Source: {@code ConsumerConfig.ISOLATION_LEVEL_CONFIG}, KIP-98.
 */
@RuleInfo(
    name = "pipeline-reads-uncommitted",
    title = "Transactional pipeline without read_committed",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "read_uncommitted is only a default, or the pipeline is not shown to publish results of transactional input",
    infoIf =
        "it is only a default, and either the project writes the input without transactions, or a Flink source or a Spring Boot listener that sends nothing has no known transactional writer",
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"consumer", "transactions", "isolation"})
public final class PipelineReadsUncommitted implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    TransactionalInputs inputs = new TransactionalInputs(application);
    Set<String> plain = Topics.writtenOnlyPlainly(application);
    List<Problem> problems = new ArrayList<>();
    for (Pipeline pipeline : application.pipelines()) {
      Consumer consumer = pipeline.consumer();
      // For a container that sends nothing, what is known of the topic says more.
      Optional<TransactionScope> transaction =
          Output.transaction(pipeline)
              .or(() -> pipeline.transaction().filter(any -> !inputs.canBeOf(consumer)));
      transaction.ifPresent(
          scope ->
              isolations(pipeline, application)
                  .map(
                      isolation ->
                          problem(
                              isolation,
                              pipeline,
                              scope,
                              severity(
                                  isolation, pipeline, inputs, Topics.readsOnly(consumer, plain))))
                  .map(problem -> withPeer(problem, inputs.firstOfPeer(consumer)))
                  .forEach(problems::add));
    }
    return problems;
  }

  private static Severity severity(
      Isolation isolation, Pipeline pipeline, TransactionalInputs inputs, boolean plainInput) {
    boolean sends = Output.transaction(pipeline).isPresent();
    if (isolation.explicit()) {
      return sends && !plainInput && !pipeline.presumed() ? Severity.ERROR : Severity.WARNING;
    }
    // Spring Boot makes every container transactional for the sake of one producer.
    boolean asked = sends || isolation.unread().isPresent() || hasOwnFactory(pipeline);
    return asked && !plainInput && !isMereDefaultOfJob(isolation, inputs)
        ? Severity.WARNING
        : Severity.INFO;
  }

  private static boolean hasOwnFactory(Pipeline pipeline) {
    Site creation = pipeline.consumer().creation();
    return creation.isInCode() && !creation.equals(pipeline.entry());
  }

  /**
   * A job's transactions belong to its sink, and its source mostly reads logs or change events that
   * nobody writes in transactions.
   */
  private static boolean isMereDefaultOfJob(Isolation isolation, TransactionalInputs inputs) {
    return isolation.consumer().framework().takesCheckpoints()
        && !isolation.explicit()
        && isolation.unread().isEmpty()
        && !inputs.canBeOf(isolation.consumer());
  }

  private static Stream<Isolation> isolations(Pipeline pipeline, KafkaApplication application) {
    return pipeline.consumer().configs().stream()
        .flatMap(
            config -> Isolation.uncommitted(pipeline.consumer(), config, application).stream());
  }

  private static Problem withPeer(Problem problem, Optional<TransactionalInputs.Input> input) {
    return input
        .map(each -> problem.withRelated(each.writer().site(), each.writer().label()))
        .orElse(problem);
  }

  private static Problem problem(
      Isolation isolation, Pipeline pipeline, TransactionScope transaction, Severity severity) {
    FixIntent intent = isolation.intent().forEntry(pipeline.entry());
    boolean mayNotNeedIt = severity == Severity.INFO && Output.transaction(pipeline).isEmpty();
    return isolation
        .problem(
            "Transactional pipeline",
            "If the input is written in transactions, the pipeline commits results for"
                + " records that were rolled back.")
        .withSeverity(severity)
        .withIntent(
            mayNotNeedIt
                ? intent.withRisk("The listener would wait for open transactions on its topics.")
                : intent)
        .withRelated(transaction.begin(), transaction.kind().phrase());
  }
}
