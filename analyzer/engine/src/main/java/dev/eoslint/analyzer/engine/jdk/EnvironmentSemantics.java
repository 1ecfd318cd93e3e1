package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Models the JDK calls that read the process's environment: environment variables, system
 * properties, host names, random numbers, clocks and process ids. Their abstract results say
 * whether a value is set from outside, differs per instance or is random. It also ends the path at
 * {@code System.exit()}.
 */
record EnvironmentSemantics(EnvironmentModel environment) implements LibrarySemantics {

  private static final String RUNTIME = "java.lang.management.RuntimeMXBean";

  private static final Map<String, Set<String>> RANDOM = ApiTables.groups("random-sources");

  /** Instances start on the same day, and in containers their processes have the same number. */
  private static final Set<String> COARSE =
      Set.of("java.lang.ProcessHandle", "java.time.LocalDate");

  /** A seed or a time that they are made of decides on what they are. */
  private static final Set<String> RANDOM_OBJECTS =
      Set.of("java.util.Random", "java.util.SplittableRandom", "java.util.Date");

  private static final Set<String> TIMES_OF_RUNTIME = Set.of("getStartTime", "getUptime");

  /** Methods that keep a random value random: what is read from it is new as well. */
  private static final Set<String> HOST_NAMES =
      Set.of("getHostName", "getCanonicalHostName", "getHostAddress", "toString");

  /** The class of the map that {@code System.getenv()} returns. */
  private static final String VARIABLES = "java.lang.ProcessEnvironment";

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (LibraryMethod.EXITS.has(invocation.typeName(), invocation.method())) {
      invocation.state().markUnreachable();
      return Optional.of(AbstractValue.opaque());
    }
    if (invocation.receiver().isEmpty()) {
      return staticCall(invocation);
    } else if (invocation.isOn(VARIABLES)) {
      return readVariable(invocation);
    } else if (invocation.method().equals("getProperty")) {
      return propertyOfUnseenFile(invocation);
    }
    if (invocation.isOn(RUNTIME) && TIMES_OF_RUNTIME.contains(invocation.method())) {
      return random(invocation, "RuntimeMXBean." + invocation.method() + "()");
    } else if (invocation.calls(RUNTIME, "getName")) {
      return Optional.of(
          AbstractValue.of(new Value.PerInstance("name of the JVM", List.of(invocation.site()))));
    }
    Value receiver = invocation.receiver().get().asValue();
    if (receiver instanceof Value.Random random) {
      return Optional.of(AbstractValue.of(drawnBy(invocation, random).seenAt(invocation.site())));
    } else if (receiver instanceof Value.PerInstance && HOST_NAMES.contains(invocation.method())) {
      return invocation.receiver();
    }
    return Optional.empty();
  }

  private Optional<AbstractValue> staticCall(Invocation invocation) {
    String type = invocation.typeName();
    if (isRandomObject(type, invocation)) {
      return random(invocation, "new " + Words.afterLastDot(type));
    } else if (RANDOM.getOrDefault(type, Set.of()).contains(invocation.method())) {
      return random(
          invocation,
          invocation.method().equals("<init>")
              ? "new " + Words.afterLastDot(type)
              : Words.afterLastDot(type) + "." + invocation.method() + "()");
    } else if (invocation.calls("java.net.InetAddress", "getLocalHost")) {
      return Optional.of(
          AbstractValue.of(new Value.PerInstance("host name", List.of(invocation.site()))));
    } else if (type.equals("java.lang.System")) {
      return systemCall(invocation);
    } else if (invocation.calls("java.lang.management.ManagementFactory", "getRuntimeMXBean")) {
      return Optional.of(AbstractValue.ofType(JavaType.library(RUNTIME)));
    } else if (invocation.calls("java.lang.Runtime", "getRuntime")) {
      return Optional.of(AbstractValue.ofType(JavaType.library("java.lang.Runtime")));
    } else if (type.equals("java.lang.Boolean") && invocation.method().equals("getBoolean")) {
      return invocation.argument(0).map(name -> systemProperty(name, invocation));
    }
    return Optional.empty();
  }

  private static boolean isRandomObject(String type, Invocation invocation) {
    return invocation.method().equals("<init>")
        && RANDOM_OBJECTS.contains(type)
        && invocation.arguments().stream()
            .allMatch(argument -> argument.asValue() instanceof Value.Random);
  }

  private Optional<AbstractValue> systemCall(Invocation invocation) {
    if (invocation.method().equals("getenv") && invocation.arguments().size() == 1) {
      return Optional.of(variable(invocation));
    } else if (invocation.method().equals("getenv")) {
      return Optional.of(invocation.newObject(VARIABLES, Map.of()));
    } else if (invocation.method().equals("getProperty")) {
      AbstractValue property =
          invocation
              .argument(0)
              .map(name -> systemProperty(name, invocation))
              .orElseGet(AbstractValue::opaque);
      return Optional.of(
          invocation
              .argument(1)
              .map(fallback -> ExternalValues.withDefault(property, fallback))
              .orElse(property));
    }
    return Optional.empty();
  }

  /** Reads a variable out of the map of all variables. */
  private Optional<AbstractValue> readVariable(Invocation invocation) {
    return switch (invocation.method()) {
      case "get" -> Optional.of(variable(invocation));
      case "getOrDefault" ->
          invocation
              .argument(1)
              .map(fallback -> ExternalValues.withDefault(variable(invocation), fallback));
      default -> Optional.empty();
    };
  }

  /** Reads from properties that code has loaded from a path which it is given. */
  private Optional<AbstractValue> propertyOfUnseenFile(Invocation invocation) {
    return invocation
        .receiverAs(ConfigMap.class)
        .filter(map -> !map.complete())
        .flatMap(map ->
            invocation.argumentOrOpaque(0).text().filter(key -> !map.entries().containsKey(key)))
        .flatMap(key -> environment.definedProperty(key, invocation.site()))
        .map(AbstractValue::of);
  }

  /**
   * Returns what a call on a generator gives. The last argument of {@code nextInt} is its bound.
   */
  private static Value.Random drawnBy(Invocation call, Value.Random generator) {
    return call.arguments().reversed().stream()
        .limit(1)
        .filter(_ -> call.method().startsWith("next"))
        .flatMap(bound -> bound.text().stream())
        .filter(bound -> bound.matches("\\d{1,18}"))
        .map(bound -> generator.below(Long.parseLong(bound)))
        .findFirst()
        .orElse(generator);
  }

  private AbstractValue variable(Invocation invocation) {
    return invocation
        .argument(0)
        .flatMap(AbstractValue::text)
        .map(name -> AbstractValue.of(environment.variable(name, invocation.site())))
        .orElseGet(AbstractValue::opaque);
  }

  private AbstractValue systemProperty(AbstractValue name, Invocation invocation) {
    return name.text()
        .map(known -> AbstractValue.of(environment.systemProperty(known, invocation.site())))
        .orElseGet(AbstractValue::opaque);
  }

  private static Optional<AbstractValue> random(Invocation invocation, String evidence) {
    return Optional.of(
        AbstractValue.of(
            new Value.Random(
                evidence, List.of(invocation.site()), COARSE.contains(invocation.typeName()))));
  }
}
