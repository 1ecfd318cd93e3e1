package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
        "read_uncommitted is only a default or an assumption, or the pipeline is not shown to publish results of transactional input",
    infoIf =
        "it is only a default, and a Spring Boot listener changes nothing and the transactions are for other code; or if the consumer only observes on purpose",
    confidence = Confidence.HIGH,
    fixable = true,
    evidence = EvidenceClass.KEY_SEARCH,
    tags = {"consumer", "transactions", "isolation"})
@Needs(FlowTrait.ASKS_FOR_UNCOMMITTED)
public final class PipelineReadsUncommitted implements Rule {

  private static final String READER = "Transactional pipeline";
  private static final String HARM =
      "If the input is written in transactions, records that were rolled back still produce output.";
  private static final String NO_CHANGE =
      " This is only an info because the listener is not seen to send or write anything.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    TransactionalInputs inputs = new TransactionalInputs(application);
    Observers observers = new Observers(application);
    Set<String> plain = Topics.writtenOnlyPlainly(application);
    List<Problem> problems = new ArrayList<>();
    for (Pipeline pipeline : application.pipelines()) {
      Consumer consumer = pipeline.consumer();
      // For a container that sends nothing, what is known of the topic says more.
      Optional<TransactionScope> transaction =
          Output.transaction(pipeline)
              .or(() -> pipeline.transaction().filter(any -> !inputs.canBeOf(consumer)));
      transaction.ifPresent(scope ->
          Isolation.uncommitted(consumer, application)
              .map(isolation ->
                  observers.weigh(
                      problem(
                          isolation,
                          pipeline,
                          scope,
                          application,
                          Topics.readsOnly(consumer, plain)),
                      isolation))
              .map(problem -> withPeer(problem, inputs.firstOfPeer(consumer)))
              .forEach(problems::add));
    }
    for (AssumedPipeline pipeline : application.consuming().assumedPipelines()) {
      // A consumer of a topic that is known to be transactional has a rule of its own.
      if (!pipeline.mayBeUnused()
          && (pipeline.consumer().topics().isEmpty()
              || inputs.first(pipeline.consumer()).isEmpty())) {
        Isolation.uncommitted(pipeline.consumer(), application)
            .map(isolation -> problem(isolation, pipeline))
            .forEach(problems::add);
      }
    }
    return problems;
  }

  private static Severity severity(
      Isolation isolation, Pipeline pipeline, KafkaApplication application, boolean plainInput) {
    boolean sends = Output.transaction(pipeline).isPresent();
    if (isolation.explicit()) {
      return sends && !plainInput && !pipeline.presumed() && isolation.level().isCertain()
          ? Severity.ERROR
          : Severity.WARNING;
    }
    boolean asked = sends || isolation.unread().isPresent() || !isBystander(pipeline, application);
    return asked ? Severity.WARNING : Severity.INFO;
  }

  /**
   * Spring Boot makes every container transactional for the sake of one producer. An aborted record
   * does no harm to a listener that changes nothing.
   */
  private static boolean isBystander(Pipeline pipeline, KafkaApplication application) {
    return !hasOwnFactory(pipeline)
        && pipeline.transaction().stream().allMatch(own -> own.effects().isEmpty())
        && application.flows().stream()
            .filter(flow -> flow.entry().equals(pipeline.entry()))
            .allMatch(flow -> flow.outputs().isEmpty())
        && application.flows().stream()
            .anyMatch(flow ->
                !flow.outputs().isEmpty() && flow.module().equals(pipeline.consumer().module()));
  }

  private static boolean hasOwnFactory(Pipeline pipeline) {
    Site creation = pipeline.consumer().creation();
    return creation.isInCode() && !creation.equals(pipeline.entry());
  }

  private static Problem withPeer(Problem problem, Optional<TransactionalInputs.Input> input) {
    return input
        .map(each -> problem.withRelated(each.writer().site(), each.writer().label()))
        .orElse(problem);
  }

  private static Problem problem(
      Isolation isolation,
      Pipeline pipeline,
      TransactionScope transaction,
      KafkaApplication application,
      boolean plainInput) {
    Severity severity = severity(isolation, pipeline, application, plainInput);
    FixIntent intent = isolation.level().forReader(isolation.intent(), pipeline);
    boolean mayNotNeedIt = severity == Severity.INFO && Output.transaction(pipeline).isEmpty();
    Problem problem = isolation.problem(READER, HARM);
    return problem
        .withWhy(severity == Severity.INFO ? problem.why() + NO_CHANGE : problem.why())
        .withSeverity(severity)
        .withIntent(
            mayNotNeedIt
                ? intent.withRisk("The listener would wait for open transactions on its topics.")
                : intent)
        .withRelated(transaction.begin(), transaction.kind().phrase());
  }

  private static Problem problem(Isolation isolation, AssumedPipeline pipeline) {
    return isolation
        .problem(READER, HARM)
        .withSeverity(Severity.WARNING)
        .withIntent(isolation.intent())
        .withRelated(pipeline.producer(), "the transactional producer");
  }
}
