package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.LoopFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.SentOffsets;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts each consumer whose offsets reach a transaction into a transactional pipeline. A queue, a
 * field or another thread can keep one execution from seeing the poll and the transaction together.
 */
public record OffsetOwners(FactCollector facts) {

  /** Joins those that are in none yet, once all code has run. */
  public void joinRemaining() {
    for (SentOffsets sent : facts.seen(SentOffsets.class)) {
      List<ClientFact> shown = sent.owners().isEmpty() ? membersOf(sent.group()) : sent.owners();
      shown.forEach(consumer -> join(consumer, sent, /* presumed= */ false));
    }
    for (SentOffsets sent : facts.seen(SentOffsets.class)) {
      if (facts.pipelines().stream().noneMatch(pipeline -> commits(pipeline, sent))) {
        readersBeside(sent).forEach(consumer -> join(consumer, sent, /* presumed= */ true));
      }
    }
  }

  private List<ClientFact> membersOf(Value group) {
    return readers()
        .filter(consumer ->
            !group.hasPart(Value.Unknown.class) && groupsOf(consumer).anyMatch(group::sameMeaning))
        .toList();
  }

  /**
   * The offsets must come from somewhere: the only reader in their file, or else in the
   * application.
   */
  private List<ClientFact> readersBeside(SentOffsets sent) {
    String file = sent.commit().site().file();
    List<ClientFact> possible =
        readers()
            .filter(consumer -> mayBeIn(sent.group(), consumer) && !isTransactional(consumer))
            .toList();
    List<ClientFact> near =
        possible.stream()
            .filter(consumer -> pollsOf(consumer).anyMatch(poll -> poll.file().equals(file)))
            .toList();
    List<ClientFact> chosen = near.isEmpty() ? possible : near;
    return chosen.stream().map(ClientFact::creation).distinct().count() == 1 ? chosen : List.of();
  }

  private static boolean mayBeIn(Value group, ClientFact consumer) {
    return group.text().isEmpty()
        || groupsOf(consumer)
            .flatMap(id -> id.text().stream())
            .allMatch(group.text().get()::equals);
  }

  private static Stream<Value> groupsOf(ClientFact consumer) {
    return consumer.settings("group.id").map(Setting::value);
  }

  /**
   * A framework commits for the consumers that it drives. A poll may not be seen, so a group is
   * evidence enough.
   */
  private Stream<ClientFact> readers() {
    return facts.consumers().stream()
        .filter(consumer -> consumer.framework() == Framework.KAFKA_CLIENTS)
        .filter(consumer ->
            consumer.readsRecords()
                || consumer.subscribes()
                || groupsOf(consumer).findAny().isPresent());
  }

  private boolean isTransactional(ClientFact consumer) {
    return facts.pipelines().stream()
        .anyMatch(it -> isOf(it.consumer(), consumer) && !it.transactions().isEmpty());
  }

  private Stream<Site> pollsOf(ClientFact consumer) {
    return facts.loops().loops().stream()
        .filter(loop -> isOf(loop.consumer(), consumer))
        .map(LoopFact::poll);
  }

  private static boolean isOf(Optional<ClientFact> reader, ClientFact consumer) {
    return reader
        .filter(it ->
            it.creation().equals(consumer.creation()) && it.configs().equals(consumer.configs()))
        .isPresent();
  }

  private static boolean commits(PipelineFact pipeline, SentOffsets sent) {
    return pipeline.transactions().stream()
        .flatMap(scope -> scope.actions().stream())
        .anyMatch(action -> action.site().equals(sent.commit().site()));
  }

  private void join(ClientFact consumer, SentOffsets sent, boolean presumed) {
    if (isTransactional(consumer)) {
      return;
    }
    PipelineFact pipeline =
        facts.pipelines().stream()
            .filter(it -> isOf(it.consumer(), consumer))
            .findFirst()
            .orElseGet(() -> start(consumer));
    ScopeFact scope =
        new ScopeFact(
            beginOf(sent), TransactionScope.Kind.PRODUCER_CALLS, List.of(), sent.producer());
    scope.add(sent.commit());
    pipeline.addTransaction(scope, /* wholePolls= */ false);
    if (presumed) {
      pipeline.markPresumed();
    }
  }

  private PipelineFact start(ClientFact consumer) {
    PipelineFact pipeline =
        new PipelineFact(
            pollsOf(consumer).findFirst().orElse(consumer.creation()),
            Optional.of(consumer),
            List.of());
    facts.addPipeline(pipeline);
    return pipeline;
  }

  private Site beginOf(SentOffsets sent) {
    Site site = sent.commit().site();
    return facts.scopes().stream()
        .map(ScopeFact::begin)
        .filter(begin -> begin.file().equals(site.file()) && begin.compareTo(site) < 0)
        .max(Comparator.naturalOrder())
        .orElse(site);
  }
}
