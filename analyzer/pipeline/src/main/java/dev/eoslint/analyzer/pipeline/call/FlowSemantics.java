package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation.Basic;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Observes the calls that the abstract interpreter visits, and records those that matter for
 * delivery as events in its trace: calls of Kafka clients, calls without source code, and writes to
 * memory. It answers no call and changes no state.
 */
public record FlowSemantics(
    FactCollector facts,
    CallRoles roles,
    ClientCalls clients,
    UnseenCalls unseen,
    Commands commands,
    UnreadCalls unread)
    implements CallObserver, FrameworkModel, FlowTracker {

  @Override
  public void observe(Invocation call) {
    Trace trace = facts.trace();
    trace.standsAt(call.frame());
    roles.add(call);
    unread.noteFollowed(call);
    clients.describe(call).forEach(what -> trace.add(what, call.site(), call.frame()));

    if (trace.mayConsume(call.frame())) {
      Optional<Event.Unseen> function = UnseenCalls.functionGivenTo(call);
      function.ifPresent(what -> trace.add(what, call.site(), call.frame()));
      if (function.isPresent() || UnseenCalls.executesUnknownTask(call)) {
        unread.addFunction(call);
      }
      Optional<Event.What> plain = plain(call);
      plain.ifPresent(what -> trace.add(what, call.site(), call.frame()));
      if (plain.equals(Optional.of(Event.Plain.ENQUEUES))) {
        unread.addQueue(call);
      }
    }
  }

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  @Override
  public void elementWritten(Invocation store) {
    if (facts.trace().mayConsume(store.frame())) {
      MemoryWrites.fill(store)
          .ifPresent(what -> facts.trace().add(what, store.site(), store.frame()));
    }
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return HarmlessLibraries.isImportedOnDemand(qualifiedName)
        || StateStores.isStore(qualifiedName);
  }

  private static Optional<Event.What> plain(Invocation call) {
    if (StateStores.isStore(call.typeName())) {
      return Optional.of(Event.Plain.USES_STATE_STORE);
    } else if (call.isOn(KafkaTypes.CONSUMER_RECORD)
        || call.frame().iterations().stream()
            .flatMap(iteration -> iteration.element().stream())
            .anyMatch(element -> element.is(KafkaTypes.CONSUMER_RECORD))) {
      return MemoryWrites.use(call).or(() -> Optional.of(Event.Plain.READS_RECORD));
    }
    return MemoryWrites.use(call);
  }

  /** The future of a plain send is an object that the send creates. Others carry its step. */
  private static Set<Site> sendsIn(AbstractValue value, State state) {
    Set<Site> sends = new HashSet<>();
    for (int id : Sources.reachable(value, state)) {
      state
          .object(new AbstractValue.Reference(id), LibraryObject.class)
          .flatMap(LibraryObject::creation)
          .ifPresent(sends::add);
    }
    return sends;
  }

  /** The flow must list such a method among its code, so that a gap in its file bears on it. */
  @Override
  public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    Method declared = method.declaration();
    if (!declared.isGenerated()
        && declared.body().filter(body -> body.statements().isEmpty()).isPresent()) {
      facts.trace().add(Event.Plain.ENTERS_EMPTY_METHOD, declared.nameSite(), frame);
    }
    return Optional.empty();
  }

  @Override
  public void notFollowed(UnfollowedCall call) {
    Trace trace = facts.trace();
    if (trace.mayConsume(call.frame())) {
      unseen
          .describe(call, commands.roleOf(call) == Commands.Role.COMMAND)
          .ifPresent(what -> trace.add(what, call.site(), call.frame()));
      HandedCode.hookOf(call).ifPresent(what -> trace.add(what, call.site(), call.frame()));
    }
    unread.add(call);
    if (unseen.writesDatabase(call)) {
      trace.add(Basic.DATABASE_WRITE, call.site(), call.arguments(), call.state(), call.frame());
    }
  }

  @Override
  public void switchedOff(
      SwitchedOffCall call, Optional<MethodSymbol> method, State state, Frame frame) {
    if (KafkaTransactions.surround(state, frame) && !frame.isIn(KafkaTransactions.Topology.class)) {
      unread.addSwitchedOff(call, method);
    }
  }

  @Override
  public void givenUp(MethodSymbol root) {
    facts.trace().givesUp(root);
  }

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    facts.trace().meanings().drops(call);
  }

  @Override
  public void onEscape(AbstractValue value, State state, Frame frame, Engine engine) {
    Trace trace = facts.trace();
    if (trace.has(TracedStep::isSend)) {
      trace.meanings().handsOut(sendsIn(value, state), Sources.of(value, state));
    }
  }
}
