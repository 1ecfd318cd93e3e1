package dev.eoslint.differential;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.entry.EntryPoints;
import dev.eoslint.analyzer.engine.entry.RelevanceFilter;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.jdk.EnvironmentModel;
import dev.eoslint.analyzer.engine.jdk.JdkSemantics;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the interpreter makes of a program, with the JDK and the markers as its only libraries. */
final class Interpretation implements LibrarySemantics {
  private final Map<Integer, List<Optional<String>>> seen = new HashMap<>();
  private final Map<Site, Integer> markers = new HashMap<>();
  private final Recording recording = new Recording();
  private boolean limited;

  private record Listening() implements Frame.Processing {}

  static Interpretation of(Derivation program, Path scratch) throws IOException {
    return of(program, scratch, List.of(new Listening()));
  }

  /** Interprets the program outside of any pipeline, as the code that starts an application. */
  static Interpretation atStartup(Derivation program, Path scratch) throws IOException {
    return of(program, scratch, List.of());
  }

  private static Interpretation of(
      Derivation program, Path scratch, List<Frame.EnclosingScope> scopes) throws IOException {
    Files.writeString(
        Files.createDirectories(scratch.resolve("src/main/java/sample")).resolve("Main.java"),
        program.source("sample"));
    // Without a trigger word the bodies are parsed late, as in most files of a service.
    SourceTree sources =
        SourceTree.read(
            new SourceRequest(
                scratch,
                List.of(scratch),
                List.of(),
                TriggerWords.of(List.of("Kafka"), List.of("kafka")),
                false));
    JdkSemantics jdk = new JdkSemantics(new Surroundings(), (name, from) -> Optional.empty());
    JavaProject project = new JavaProject(sources, new JavaFrontend(sources), jdk::knowsType);
    Interpretation result = new Interpretation();
    Interpreter interpreter =
        new Interpreter(
            project,
            EntryPoints.of(project, new RelevanceFilter(List.of("Kafka"), List.of()), file -> true)
                .callers(),
            List.of(result, jdk),
            new Surroundings(),
            Progress.NONE);
    interpreter.recordInto(() -> result.recording);
    interpreter.runRoot(project.type("sample.Main").orElseThrow().methods("on", 1).get(0), scopes);
    if (!interpreter.faults().isEmpty()) {
      throw new AssertionError(interpreter.faults() + "\n" + program);
    }
    result.limited = !interpreter.exhaustedRoots().isEmpty();
    return result;
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (!call.isOn(Markers.class.getName())) {
      return Optional.empty();
    } else if (!call.method().equals("input")) {
      call.argumentOrOpaque(0)
          .text()
          .map(Integer::valueOf)
          .ifPresent(marker -> {
            markers.put(call.site(), marker);
            call.argumentOrOpaque(1).alternatives().stream()
                .flatMap(value -> constants(value, call.state()))
                .forEach(seen.computeIfAbsent(marker, first -> new ArrayList<>())::add);
          });
    }
    return Optional.of(AbstractValue.opaque());
  }

  /** A marker that could throw would make every handler reachable. */
  @Override
  public Optional<List<Failure>> failures(Invocation call) {
    return call.isOn(Markers.class.getName()) ? Optional.of(List.of()) : Optional.empty();
  }

  /** An empty element stands for an unknown value. */
  private static Stream<Optional<String>> constants(AbstractValue value, State state) {
    if (value instanceof AbstractValue.Null) {
      return Stream.of(Optional.of("null"));
    }
    Value plain =
        state.object(value, Instance.class).flatMap(Instance::constant).orElse(value).asValue();
    return (plain instanceof Value.OneOf several
            ? several.alternatives().stream()
            : Stream.of(plain))
        .map(Value::text);
  }

  /** Returns what is wrong, given that the JVM has reached {@code marker} with these values. */
  Optional<String> disagreement(int marker, Set<String> values) {
    List<Optional<String>> own = seen.get(marker);
    if (own == null) {
      return Optional.of("the interpreter does not reach marker " + marker);
    }
    return values.stream()
        .filter(value -> !own.contains(Optional.empty()) && !own.contains(Optional.of(value)))
        .findFirst()
        .map(value ->
            "marker %s sees '%s', but the interpreter has %s"
                .formatted(
                    marker, value, own.stream().flatMap(Optional::stream).distinct().toList()));
  }

  /** Returns what is wrong, unless the interpreter has exactly the values of the JVM. */
  Optional<String> difference(int marker, Set<String> values) {
    Set<String> own = new TreeSet<>();
    seen.getOrDefault(marker, List.of()).forEach(value -> own.add(value.orElse("<unknown>")));
    return own.equals(values)
        ? Optional.empty()
        : Optional.of(
            "marker %s sees %s, but the interpreter has %s".formatted(marker, values, own));
  }

  /** Returns whether the budget has run out, which is a stated gap. */
  boolean isLimited() {
    return limited;
  }

  Set<Integer> reachedByChecker() {
    return new CheckerRun(markers).reached(recording);
  }

  /** No framework, and no known variable. */
  private static final class Surroundings implements FrameworkModel, EnvironmentModel {
    @Override
    public Optional<AbstractValue> inject(
        Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
      return Optional.empty();
    }

    @Override
    public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
      return Optional.empty();
    }

    @Override
    public Value variable(String name, Site site) {
      return new Value.External(name, Optional.empty(), List.of(site));
    }

    @Override
    public Value systemProperty(String name, Site site) {
      return variable(name, site);
    }
  }
}
