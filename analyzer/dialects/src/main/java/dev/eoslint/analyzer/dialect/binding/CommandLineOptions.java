package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/**
 * The options of a picocli command, as variables with a default: {@code @Option(names = "--tx-id",
 * defaultValue = "relay")}. An option that a script or manifest passes stays unknown.
 */
record CommandLineOptions(Configurations configurations)
    implements FrameworkModel, LibrarySemantics {
  private static final String PARSER = "picocli.CommandLine";

  @Override
  public boolean concerns(String type, String method) {
    return type.equals(PARSER);
  }

  /** Fills the command in {@code new CommandLine(command)}. */
  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.creates(PARSER)) {
      for (int id : call.givenObjects()) {
        call.state()
            .object(id, Instance.class)
            .ifPresent(command -> call.state().update(id, filled(command)));
      }
    }
    return Optional.empty();
  }

  private Instance filled(Instance command) {
    Instance filled = command;
    for (TypeSymbol declaring : command.type().lineage()) {
      for (Variable field : declaring.declaration().fields()) {
        Optional<AbstractValue> value = valueOf(field, declaring);
        if (value.isPresent()) {
          filled = filled.with(field.name(), value.get());
        }
      }
    }
    return filled;
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    return valueOf(variable, owner);
  }

  private Optional<AbstractValue> valueOf(Variable variable, TypeSymbol owner) {
    return variable.annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("Option"))
        .findFirst()
        .flatMap(option -> valueOf(option, owner))
        .map(AbstractValue::of);
  }

  private Optional<Value> valueOf(Annotation option, TypeSymbol owner) {
    List<String> names =
        AnnotationValue.in(option, owner, "names")
            .flatMap(name -> name.text().stream())
            .filter(name -> name.startsWith("--"))
            .toList();
    if (names.isEmpty() || !configurations.surroundingFilesWith(names).isEmpty()) {
      return Optional.empty();
    }
    return AnnotationValue.of(option, "defaultValue", owner)
        .flatMap(written ->
            written
                .text()
                // picocli fills in ${env:NAME} at run time.
                .filter(text -> !text.contains("${"))
                .<Value>map(text -> new Value.Known(text, List.of(written.site()))))
        .map(fallback ->
            new Value.External(names.get(0), Optional.of(fallback), fallback.origins()));
  }
}
