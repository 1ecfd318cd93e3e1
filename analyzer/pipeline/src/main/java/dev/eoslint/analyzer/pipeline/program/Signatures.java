package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Container.Header;
import dev.eoslint.analyzer.checker.program.Container.Signature;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.record.Recording.Root;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import dev.eoslint.analyzer.model.Flow;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes, for the model checker, how a framework calls the code of a pipeline: which parameters
 * get the topic, partition or offset, and whether the return value is sent on.
 */
final class Signatures {
  private static final Set<String> OF_PROCESSORS = Set.of("process", "transform");

  private Signatures() {}

  static Signature ofListener(FlowCode code, Root listener) {
    Map<String, Header> headers = new HashMap<>();
    listener.method().stream()
        .flatMap(method -> method.declaration().parameters().stream())
        .forEach(parameter ->
            headerOf(parameter).ifPresent(header -> headers.put(parameter.name(), header)));
    boolean sendsResult =
        code.flow().outputs().stream()
            .anyMatch(output -> code.trace().calls().at(output.site()).findAny().isEmpty());
    return new Signature(headers, sendsResult ? output(listener, Step.Binding.NONE) : null);
  }

  /**
   * Kafka Streams creates the processors of an aborted task anew, but keeps its lambdas and what
   * they capture.
   */
  static Signature ofFunction(FlowCode code, Root function) {
    boolean outlivesAbort =
        code.flow().origin().kind() == Flow.Kind.TOPOLOGY
            && code.isTransactional()
            && (function.method().isEmpty() || !OF_PROCESSORS.contains(function.name()));
    return new Signature(
        Map.of(), output(function, outlivesAbort ? Step.Binding.THREAD : Step.Binding.NONE));
  }

  /** A method of JAX-RS or gRPC can answer through a parameter after it has returned. */
  static Signature ofSender(Root sender) {
    return new Signature(
        Map.of(),
        null,
        sender.method().stream()
            .flatMap(method -> method.declaration().parameters().stream())
            .filter(parameter -> LibraryNames.RESPONSES.has(parameter.type().simpleName()))
            .map(Variable::name)
            .findFirst());
  }

  private static Step output(Root code, Step.Binding binding) {
    return new Step(
        code.site(),
        List.of(),
        "the result",
        false,
        new Step.Send("", binding, Step.Completion.MANAGED));
  }

  /** Source: {@code KafkaHeaders}, whose constants and values both end in what they stand for. */
  private static Optional<Header> headerOf(Variable parameter) {
    return parameter.annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("Header"))
        .flatMap(header -> header.member("value").or(() -> header.member("name")).stream())
        .flatMap(name -> nameIn(name).stream())
        .map(name -> name.toUpperCase(Locale.ROOT).replaceAll("^KAFKA_|RECEIVED_?|_?ID$", ""))
        .flatMap(name -> Stream.of(Header.values()).filter(header -> header.name().equals(name)))
        .findFirst();
  }

  private static Optional<String> nameIn(Expression name) {
    if (name instanceof Expression.Select constant) {
      return Optional.of(constant.name());
    }
    return name instanceof Expression.Literal literal
        ? Optional.of(literal.text()).filter(text -> text.startsWith("kafka_"))
        : name.variableName();
  }
}
