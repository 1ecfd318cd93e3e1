package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The annotation model of versions before 4.0: {@code @StreamListener} methods and {@code @Output}
 * channels.
 */
final class Channels implements LibrarySemantics, FrameworkModel {
  private static final String ANNOTATIONS = "org.springframework.cloud.stream.annotation.";
  private static final String LISTENER = ANNOTATIONS + "StreamListener";
  private static final String OUTPUT = ANNOTATIONS + "Output";
  private static final String MESSAGING = "org.springframework.cloud.stream.messaging";
  private static final Set<String> STANDARD =
      Set.of(MESSAGING + ".Source", MESSAGING + ".Sink", MESSAGING + ".Processor");
  private static final String CHANNEL = "org.springframework.messaging.MessageChannel";
  private static final String BINDING = "binding";

  private final ModuleContext module;
  private final Binders binders;
  private final SpringBeans beans;
  private final Inputs inputs;
  private final Outputs outputs;
  private final Map<String, Optional<Binding>> bindings = new HashMap<>();

  Channels(
      ModuleContext module, Binders binders, SpringBeans beans, Inputs inputs, Outputs outputs) {
    this.module = module;
    this.binders = binders;
    this.beans = beans;
    this.inputs = inputs;
    this.outputs = outputs;
  }

  @Override
  public boolean knowsType(String name) {
    return name.equals(LISTENER)
        || name.equals(OUTPUT)
        || name.equals(CHANNEL)
        || STANDARD.contains(name);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return STANDARD.contains(typeName)
        ? Optional.of(AbstractValue.known(field.toLowerCase(Locale.ROOT), site))
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.method().equals("send")) {
      return call.receiver()
          .flatMap(channel -> Execution.of(call).attribute(channel, BINDING))
          .flatMap(AbstractValue::text)
          .flatMap(this::binding)
          .map(binding -> outputs.send(binding, call));
    }
    return call.arguments().isEmpty()
        ? declaredOutput(call).map(name -> channel(name, call.site(), call.state()))
        : Optional.empty();
  }

  private static Optional<String> declaredOutput(Invocation call) {
    if (call.method().equals("output") && STANDARD.contains(call.typeName())) {
      return Optional.of("output");
    }
    return call.type().flatMap(JavaType::symbol).stream()
        .flatMap(type -> type.methods(call.method(), 0).stream())
        .flatMap(method -> MergedAnnotations.on(method, OUTPUT).stream())
        .findFirst()
        .flatMap(output ->
            output.member("value").isPresent()
                ? text(output, Execution.of(call))
                : Optional.of(call.method()));
  }

  /** The channel of a binding is also a bean with the binding's name. */
  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    if (!variable.type().simpleName().equals("MessageChannel")) {
      return Optional.empty();
    }
    return variable.annotations().stream()
        .flatMap(annotation -> AnnotationValue.of(annotation, "value", owner).stream())
        .flatMap(qualifier -> qualifier.text(state, frame, engine).stream())
        .findFirst()
        .or(() -> Optional.of(variable.name()))
        .filter(name -> binders.configuredBindings().contains(name))
        .map(name -> channel(name, variable.site(), state));
  }

  private static AbstractValue channel(String name, Site site, State state) {
    return state.reference(
        SpringTypes.provided(
            JavaType.library(CHANNEL), Map.of(BINDING, AbstractValue.known(name, site))));
  }

  private Optional<Binding> binding(String name) {
    return bindings.computeIfAbsent(name, binders::binding);
  }

  void runListeners(Interpreter interpreter) {
    for (TypeSymbol type : beans.typesMentioning("StreamListener")) {
      for (Method declaration : type.declaration().methods()) {
        MethodSymbol method = new MethodSymbol(type, declaration);
        MergedAnnotations.on(method, LISTENER)
            .forEach(annotation -> run(method, annotation, interpreter));
      }
    }
    runUsersOfSource(interpreter);
  }

  private void run(MethodSymbol method, MergedAnnotation annotation, Interpreter interpreter) {
    Optional<JavaType> payload =
        method.declaration().parameters().stream()
            .findFirst()
            .map(first -> method.owner().resolve(first.type()));
    if (method.declaration().body().isEmpty()
        || payload.filter(FunctionBean::isStream).isPresent()) {
      return;
    }
    Execution at = Execution.start(method.owner(), interpreter.engine());
    Optional<String> name = text(annotation, at);
    if (name.isEmpty() && binding("").isPresent()) {
      module
          .facts()
          .addGap(
              new CoverageGap(
                  annotation.site(),
                  CoverageGap.Kind.UNRESOLVED_FACTORY,
                  "Listener '%s' was not checked: the name of its binding is not known."
                      .formatted(method.displayName()),
                  "Name the binding in @StreamListener with a constant, or review it manually."));
    }
    Optional<MergedAnnotation> sendTo =
        MergedAnnotations.on(method, SpringTypes.SEND_TO).stream().findFirst();
    Optional<Binding> output = sendTo.flatMap(reply -> text(reply, at)).flatMap(this::binding);
    name.flatMap(this::binding)
        .ifPresent(input ->
            inputs.run(
                input,
                new Inputs.Listener(method, annotation.site(), payload),
                interpreter,
                scope -> {
                  interpreter.runRoot(method, List.of(scope));
                  output.ifPresent(binding ->
                      outputs.sendResult(
                          binding, sendTo.orElseThrow().site(), at.frame().inScope(scope)));
                }));
  }

  /**
   * {@code Source} and {@code Processor} are too common as names to make their users entry points.
   */
  private void runUsersOfSource(Interpreter interpreter) {
    List<MethodSymbol> senders =
        beans.typesMentioning("messaging").stream()
            .filter(type ->
                Stream.of("Source", "Processor")
                    .flatMap(name -> type.resolveName(name).stream())
                    .anyMatch(known -> STANDARD.contains(known.name())))
            .flatMap(TypeSymbol::declaredMethods)
            .filter(method ->
                CalledNames.in(method.declaration()).containsAll(Set.of("output", "send")))
            .toList();
    interpreter.runRemaining(senders, () -> module.facts().startExecution(Optional.empty()));
  }

  private static Optional<String> text(MergedAnnotation annotation, Execution at) {
    return annotation.elements("value", "target").stream()
        .findFirst()
        .flatMap(value -> value.text(at.state(), at.frame(), at.engine()));
  }
}
