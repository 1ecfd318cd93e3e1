package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.stream.Stream;

/**
 * Doubts the duplicate check of a JDBC statement whose connection does not come from Spring's
 * transaction. The search lets such a statement join, as it does under JTA.
 */
record OwnConnection(FlowCode code, Effect effect, Event event) {

  Stream<Grounds> gaps() {
    if (!effect.hasDuplicateCheck()
        || effect.repetition() == Effect.Repetition.SAME_END_STATE
        || Transactions.around(event.frame()).database().isEmpty()
        || !isOnOwnConnection()
        || !isManagedBySpring()) {
      return Stream.empty();
    }
    return Stream.of(
        Grounds.open(
            Grounds.Doubt.DUPLICATE,
            effect.site(),
            "'%s' runs on a connection that the code opens, outside of the transaction of its duplicate check."
                .formatted(effect.call()),
            "Use JdbcTemplate, or get the connection from DataSourceUtils."));
  }

  /** The search follows a connection that the code commits itself. */
  private boolean isOnOwnConnection() {
    return code.trace().calls().at(effect.site()).anyMatch(OwnConnection::isOfJdbc)
        && calls().anyMatch(OwnConnection::opensConnection)
        && calls().noneMatch(call -> isOfJdbc(call) && call.method().equals("commit"));
  }

  private boolean isManagedBySpring() {
    return event.frame().type().project().mentions("org.springframework")
        && !event
            .frame()
            .type()
            .project()
            .mentions("TransactionAwareDataSourceProxy", "JtaTransactionManager");
  }

  private Stream<Call> calls() {
    return code.trace().calls().all();
  }

  private static boolean isOfJdbc(Call call) {
    return call.type().startsWith("java.sql.");
  }

  private static boolean opensConnection(Call call) {
    return call.method().equals("getConnection")
        && (call.type().endsWith("DataSource") || call.type().equals("java.sql.DriverManager"));
  }
}
