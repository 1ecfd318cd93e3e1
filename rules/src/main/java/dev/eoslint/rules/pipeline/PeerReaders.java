package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells the writer of a topic that a peer reads its aborted records. The fix is the peer's, so this
 * fails no build here.
 */
final class PeerReaders {

  private PeerReaders() {}

  static List<Problem> of(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    if (application.peers().all().isEmpty()) {
      return problems;
    }
    Topics.writtenInTransactions(application)
        .forEach((topic, send) ->
            application
                .peers()
                .readingUncommitted(topic, serversOf(send, application))
                .filter(read -> read.what().naming() == Service.Naming.CONSTANT)
                .forEach(read -> problems.add(problem(topic, send, read))));
    return problems;
  }

  private static Servers serversOf(Action.Send send, KafkaApplication application) {
    Stream<Client> producers =
        application.transactions().stream()
            .filter(scope -> scope.sends().contains(send))
            .flatMap(scope -> scope.producer().stream());
    Stream<Client> streams =
        application.streams().applications().stream()
            .filter(each -> each.module().contains(send.site().file()))
            .map(Client.class::cast);
    return Stream.concat(producers, streams).findFirst().map(Servers::of).orElse(Servers.UNKNOWN);
  }

  private static Problem problem(String topic, Action.Send send, Peers.Fact<Service.Read> read) {
    return Problem.at(
            send.site(),
            "The service '%s' reads aborted records of '%s': its isolation.level is read_uncommitted."
                .formatted(read.service(), topic))
        .withWhy("The transaction around this send hides nothing from that consumer.")
        .withFix("Ask its owners to set isolation.level=read_committed, and then refresh its map.")
        .withSeverity(Severity.INFO)
        .withRelated(read.site(), read.label("reads '" + topic + "' with read_uncommitted"));
  }
}
