package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Error handlers and recoverers that the project writes itself. */
final class ProjectHandlers {
  private ProjectHandlers() {}

  /** Returns whether the handler of a listener passes each failure on to the container. */
  static boolean rethrows(AbstractValue handler, Execution at) {
    List<Statement> bodies = new ArrayList<>();
    if (at.state().object(handler, Closure.class).map(Closure::code).orElse(null)
        instanceof Expression.Lambda lambda) {
      bodies.add(lambda.body());
    }
    at.state().object(handler, Instance.class).stream()
        .flatMap(object -> object.type().declaration().methods().stream())
        .filter(method -> method.name().equals("handleError"))
        .forEach(method -> method.body().ifPresent(bodies::add));
    return !bodies.isEmpty() && bodies.stream().allMatch(Syntax::alwaysThrows);
  }

  /**
   * Returns the project's code that takes a failed record, and runs it if that has not happened.
   *
   * @param creation where the handler of the framework is created
   */
  static Optional<Handling.Recoverer> recoverer(
      AbstractValue handler, Optional<Site> creation, Trace trace, Execution at) {
    Recording recording = trace.recording();
    AbstractValue own = at.attribute(handler, ErrorHandlerSemantics.RECOVERER).orElse(handler);
    Optional<Recording.Root> ran =
        at.state()
            .object(own, Closure.class)
            .filter(closure -> closure.code() instanceof Expression.Lambda)
            .flatMap(closure -> recording.runOf(closure.code().site(), List.of()));
    return ran.or(() -> run(own, recording, at))
        .map(code -> new Handling.Recoverer(creation.orElse(code.site()), trace, code));
  }

  private static Optional<Recording.Root> run(
      AbstractValue handler, Recording recording, Execution at) {
    int before = recording.roots().size();
    Frame frame = at.frame().elsewhere();
    if (at.state().object(handler, Closure.class).isPresent()) {
      // A method reference finds its method by the arguments: the record and the exception.
      List<AbstractValue> arguments =
          List.of(
              AbstractValue.ofType(JavaType.library(KafkaTypes.CONSUMER_RECORD)),
              AbstractValue.opaque());
      at.engine().run(handler, arguments, at.state().fork(), frame, Engine.Timing.IN_PLACE);
    }
    at.state()
        .object(handler, Instance.class)
        .map(Instance::type)
        .ifPresent(type ->
            type.declaration().methods().stream()
                .filter(method -> ErrorHandlerSemantics.CALLBACKS.contains(method.name()))
                .findFirst()
                .ifPresent(method ->
                    at.engine()
                        .invoke(
                            new MethodSymbol(type, method),
                            handler,
                            method.parameters().stream()
                                .<AbstractValue>map(parameter ->
                                    AbstractValue.ofType(type.resolve(parameter.type())))
                                .toList(),
                            at.state().fork(),
                            frame,
                            method.nameSite())));
    return recording.roots().stream().skip(before).findFirst();
  }
}
