package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * Where a write or a send happens: under which guards and in which transactions.
 *
 * @param kafkaTransactions the places where the open Kafka transactions begin
 */
record Position(
    Site site, List<Guard> guards, Optional<UnitOfWork> unit, List<Site> kafkaTransactions) {

  static Position of(Invocation invocation, List<Site> kafkaTransactions) {
    return new Position(
        invocation.site(),
        Checks.guardsOf(invocation),
        UnitOfWork.around(invocation.frame()),
        kafkaTransactions);
  }
}
