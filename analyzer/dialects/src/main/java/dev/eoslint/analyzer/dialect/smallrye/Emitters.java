package dev.eoslint.analyzer.dialect.smallrye;

import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channels;
import dev.eoslint.analyzer.dialect.smallrye.channel.Direction;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Injects the emitters of channels, and tells which Kafka channel one belongs to. */
record Emitters(Supplier<Optional<Channels>> channels) implements FrameworkModel {

  private static final String CHANNEL = "channel";

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    if (variable.annotations().isEmpty()) {
      return Optional.empty();
    }
    return channels
        .get()
        .flatMap(all -> all.wiring().injectedInto(variable))
        .filter(endpoint -> endpoint.direction() == Direction.OUTGOING)
        .map(endpoint ->
            create(owner.resolve(variable.type()), endpoint.channel(), endpoint.site(), state));
  }

  /** Returns an emitter of {@code type} for the channel of this name. */
  static AbstractValue create(JavaType type, String channel, Site site, State state) {
    return state.reference(
        new LibraryObject(
            type, Optional.of(site), Map.of(CHANNEL, AbstractValue.known(channel, site))));
  }

  /** Returns the channel of an emitter, if it is seen and Kafka's. */
  Optional<Channel> channelOf(AbstractValue emitter, State state) {
    return state
        .attribute(emitter, CHANNEL)
        .flatMap(AbstractValue::text)
        .flatMap(name -> channels.get().flatMap(all -> all.outgoing(name)));
  }

  /** Returns the Kafka channel of the emitter that {@code call} is made on. */
  Optional<Channel> channelOf(Invocation call) {
    return call.receiver().flatMap(emitter -> channelOf(emitter, call.state()));
  }
}
