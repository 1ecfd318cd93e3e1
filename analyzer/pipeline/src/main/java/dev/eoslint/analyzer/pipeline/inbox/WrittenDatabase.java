package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.facts.DatabaseBeans;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells which of an application's databases some writes go to. */
record WrittenDatabase(FlowCode code, List<DatabaseAccess> writes) {

  /** Returns the beans of that database, or of the primary one; none if there is only one. */
  Optional<DatabaseBeans> beans() {
    return databases()
        .flatMap(each -> Stream.ofNullable(all().get(each)))
        .findFirst()
        .or(() -> all().values().stream().filter(DatabaseBeans::primary).findAny());
  }

  /** Returns whether all writes go to the database of {@link #beans}. */
  Answer isOnlyOne() {
    Optional<DatabaseBeans> chosen = beans();
    if (all().isEmpty()) {
      return Answer.HOLDS;
    } else if (chosen.isEmpty() || databases().filter(each -> !each.isEmpty()).count() > 1) {
      return Answer.FAILS;
    } else if (databases().anyMatch(String::isEmpty)) {
      return chosen.get().primary() && !hasOwnClients() ? Answer.UNKNOWN : Answer.FAILS;
    }
    return Answer.HOLDS;
  }

  /** Returns the databases of the writes, with an empty name for one that is not known. */
  private Stream<String> databases() {
    return writes.stream()
        .map(write -> code.trace().meanings().databaseOfWriteAt(write.at().place()))
        .distinct();
  }

  private Map<String, DatabaseBeans> all() {
    return code.trace().meanings().databases();
  }

  /** Returns whether repositories or mappers may be set up for another database than Boot's. */
  private boolean hasOwnClients() {
    return writes
        .get(0)
        .at()
        .frame()
        .type()
        .project()
        .mentions(
            "LocalContainerEntityManagerFactoryBean", "jdbcOperationsRef", "SqlSessionFactory");
  }
}
