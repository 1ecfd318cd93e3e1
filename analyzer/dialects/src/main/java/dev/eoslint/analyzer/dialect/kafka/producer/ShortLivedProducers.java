package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ShortLivedProducer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Optional;
import java.util.Set;

/** Sees producers that are created, initialised and used in one poll or one request. */
public record ShortLivedProducers(FactCollector facts) {

  /** Looks at a producer that begins a transaction. */
  public void note(int producer, Invocation invocation) {
    Optional<Frame> created =
        facts.creation(producer).filter(frame -> isOnTheWay(frame, invocation.frame()));
    if (created.isPresent() && isNew(producer, invocation.state())) {
      poll(created.get(), invocation.state())
          .filter(poll -> isMadeAgain(producer, invocation.state()))
          .ifPresent(poll -> add(producer, "for each poll", poll, invocation.site()));
      noteInHandler(producer, invocation.site());
    }
  }

  /** Notes a producer or factory that each call makes anew, if a handler has created it. */
  public void noteInHandler(int producer, Site begin) {
    facts
        .creation(producer)
        .flatMap(ShortLivedProducers::handler)
        .map(MethodSymbol::declaration)
        .ifPresent(handler ->
            add(
                producer,
                "for each call of '%s'".formatted(handler.name()),
                handler.nameSite(),
                begin));
  }

  private void add(int producer, String occasion, Site cause, Site begin) {
    facts
        .client(producer)
        .map(it -> new ShortLivedProducer(it.creation(), begin, occasion, cause, it.path()))
        .ifPresent(facts::see);
  }

  /** Whether every execution of the begin also executes the creation, and not to recover. */
  private static boolean isOnTheWay(Frame creation, Frame begin) {
    return creation.detachments() == begin.detachments()
        && !creation.isStartup()
        && !creation.handlesException()
        && !creation.isPerhapsRun()
        && begin.conditions().containsAll(creation.conditions())
        && begin.loops().containsAll(creation.loops())
        && creation.entered().stream().noneMatch(each -> each.declaration().isConstructor());
  }

  /** Whether nothing happened to the producer since its initialisation. */
  private static boolean isNew(int producer, State state) {
    Set<Typestate> statuses = state.statuses(producer);
    return !statuses.isEmpty()
        && statuses.stream()
            .allMatch(status ->
                status instanceof ProducerTypestate.Ready ready
                    && ready.by() == ProducerCall.Kind.INITIALISE);
  }

  /** A producer that is only missing in the first round is made once. */
  private boolean isMadeAgain(int producer, State state) {
    Optional<Site> creation = facts.client(producer).map(ClientFact::creation);
    return facts.created().stream()
        .filter(earlier -> earlier < producer && state.object(earlier).isPresent())
        .anyMatch(earlier -> facts.client(earlier).map(ClientFact::creation).equals(creation));
  }

  private static Optional<Site> poll(Frame creation, State state) {
    return state.allStatuses(ConsumerTypestate.Polled.class).stream()
        .filter(poll -> poll.detachments() == creation.detachments() && !poll.loops().isEmpty())
        .filter(poll -> creation.loops().containsAll(poll.loops()))
        .map(ConsumerTypestate.Polled::site)
        .findFirst();
  }

  private static Optional<MethodSymbol> handler(Frame creation) {
    return creation.entered().stream().findFirst().filter(Handlers::isOne);
  }
}
