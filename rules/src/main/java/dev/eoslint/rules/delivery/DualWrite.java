package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryHazard.SplitWrite;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import java.util.List;

/**
 * Reports operations that change a database and send a record without an outbox.
 *
 * <p>Source: Spring for Apache Kafka, "Transaction Synchronization"; KIP-98.
 */
@RuleInfo(
    name = "dual-write",
    title = "Database write and send are not atomic",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the database commits first, the topic is named for something nonessential such as alerts, or the code runs in a listener whose record is redelivered",
    confidence = Confidence.MEDIUM,
    evidence = {EvidenceClass.DUAL_WRITE, EvidenceClass.RISK},
    tags = {"producer", "database"})
@Needs(value = FlowTrait.TRANSACTION, forInfos = FlowTrait.SENDER)
public final class DualWrite implements Rule {
  private static final String OUTBOX =
      "Insert the event into an outbox table in the same database transaction, and let a relay"
          + " delete the row after the broker has confirmed the send. Consumers must skip a repeat by the event's id, not its offset.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application
        .hazards(SplitWrite.class)
        .filter(split -> split.topic().text().filter(SideWork.TELEMETRY::isNamedIn).isEmpty())
        .map(DualWrite::problem)
        .toList();
  }

  private static Problem problem(SplitWrite split) {
    boolean onlyCallback = split.transaction().filter(split.write()::equals).isPresent();
    Problem problem =
        describe(split)
            .withRelated(
                split.write(), onlyCallback ? "runs after the commit" : "writes to the database")
            .withPath(split.path())
            .withMitigationIf(SideWork.of(split.topic()).isPresent(), Mitigation.SIDE_WORK);
    return split
        .transaction()
        .filter(begin -> !onlyCallback)
        .map(begin -> problem.withRelated(begin, "opens the database transaction"))
        .orElse(problem);
  }

  private static Problem describe(SplitWrite split) {
    return switch (split.order()) {
      case SEND_FIRST ->
          new HazardText(
                  Explanation.SEND + " can be published before the database transaction commits.",
                  "Consumers can see the record before the change, and it stays in the topic if the"
                      + " database rolls back.",
                  OUTBOX)
              .at(split, split.topic())
              .withSeverity(split.redelivered() ? Severity.INFO : Severity.WARNING);
      case DATABASE_FIRST ->
          new HazardText(
                  Explanation.SEND + " takes effect only after the database has committed.",
                  "A crash or a Kafka outage between the two leaves the database changed and the record unsent.",
                  OUTBOX)
              .at(split, split.topic())
              .withSeverity(Severity.INFO);
      case UNREAD_ROWS_SETTLED ->
          new HazardText(
                  Explanation.SEND
                      + " is followed by a statement that also updates or deletes rows that were not read.",
                  "A row that is added while the relay sends is updated or deleted without being sent.",
                  "Update or delete only the rows that were sent, by their ids.")
              .at(split, split.topic());
      case ROW_SETTLED_FIRST ->
          new HazardText(
                  Explanation.SEND + " runs after its row has been updated or deleted.",
                  "If the send fails or the process stops, the next run no longer finds the row.",
                  "Update or delete the row only after the broker has confirmed the send.")
              .at(split, split.topic());
    };
  }
}
