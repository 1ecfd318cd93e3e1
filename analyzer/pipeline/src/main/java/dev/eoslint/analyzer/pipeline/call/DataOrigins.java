package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.Optional;

/**
 * Recognizes that a call such as {@code builder.setId(id)} on an object of unknown type only fills
 * in data, and is no call of a remote client. It goes by where the object comes from: the builder
 * of a generated class, as of Avro or Protocol Buffers, or a state store.
 */
final class DataOrigins {

  private DataOrigins() {}

  static boolean areFilledBy(UnfollowedCall call) {
    return Guess.MESSAGE_FILLING_METHOD.matches(call.method())
        && Syntax.receiverAt(call.site(), call.frame())
            .filter(it -> isData(it, call.frame()))
            .isPresent();
  }

  private static boolean isData(Expression value, Frame frame) {
    if (!(value instanceof Expression.Call call)) {
      return Syntax.initialiserOf(value, frame)
          .filter(first -> !first.site().contains(value.site()) && isData(first, frame))
          .isPresent();
    }
    Optional<String> owner = call.scope().flatMap(Expression::variableName);
    if (call.name().equals("newBuilder")) {
      return owner.filter(type -> !Guess.CLIENT_WITH_BUILDER.matches(type)).isPresent();
    } else if (call.name().equals("get")) {
      return call.scope()
          .flatMap(store -> Syntax.typed(store, frame).ownField())
          .filter(it -> StateStores.isStore(it.type().name()))
          .isPresent();
    }
    // A getter with a name as its argument can open a remote collection.
    return Guess.MESSAGE_PART_METHOD.matches(call.name())
        && (call.arguments().isEmpty() || !call.name().startsWith("get"))
        && call.scope().filter(it -> isData(it, frame)).isPresent();
  }
}
