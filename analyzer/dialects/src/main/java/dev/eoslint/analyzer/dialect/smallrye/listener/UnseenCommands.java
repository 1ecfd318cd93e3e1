package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import java.util.HashSet;
import java.util.Set;

/**
 * Notes where a listener gives its record to a library that is not modeled and ignores the result.
 * Such a call can only be made for its effect.
 */
public final class UnseenCommands implements CallObserver {

  private final Deferred<HarmlessLibraries> harmless = new Deferred<>(HarmlessLibraries::load);
  private final Set<Site> givenRecord = new HashSet<>();

  @Override
  public void notFollowed(UnfollowedCall call) {
    if (ListenerRun.around(call.frame()).isPresent()
        && !Reporting.isReport(call.method())
        && call.type()
            .filter(type -> type.symbol().isEmpty() && !harmless.get().contains(type.name()))
            .isPresent()
        && call.arguments().stream()
            .anyMatch(argument -> ListenerCalls.derivesFromRecord(argument, call.state()))) {
      givenRecord.add(call.site());
    }
  }

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    if (givenRecord.contains(call) && !frame.handlesException()) {
      ListenerRun.around(frame).ifPresent(run -> run.addUnseenCommand(call, frame));
    }
  }
}
