package dev.eoslint.differential.protocol;

import dev.eoslint.differential.protocol.Scenario.Input;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Runs one compiled program in many scenarios. */
final class Runner {
  private static final Pattern STATIC_FIELD = Pattern.compile("(?m)\\bstatic [^({]*[=;]");
  private final Program program;
  private final Compilation compilation;
  private final boolean hasStaticState;
  private final Class<?> loaded;

  Runner(Program program, Compilation compilation) throws ClassNotFoundException {
    this.program = program;
    this.compilation = compilation;
    this.hasStaticState =
        program.files().values().stream().anyMatch(text -> STATIC_FIELD.matcher(text).find());
    this.loaded = compilation.load(program);
  }

  /**
   * Returns the first violation if the program needs no failure, unusual input or race to break the
   * protocol. Runs with those are left out here, since they may end before they get that far.
   */
  Optional<Violation> breakOfEveryRun() throws Exception {
    List<Violation> first = new ArrayList<>();
    for (Input input : Input.values()) {
      if (input.isOrdinary()) {
        List<Violation> violations =
            run(Scenario.of(input, false)).violations().stream()
                .filter(Violation::breaksProtocol)
                .toList();
        if (violations.isEmpty()) {
          return Optional.empty();
        }
        first.add(violations.get(0));
      }
    }
    return Optional.of(first.get(0));
  }

  /**
   * Returns what shows in {@code plain}: as it is, with overlapping tasks, and with each failure.
   */
  Set<Violation> violationsFrom(Scenario plain) throws Exception {
    Run first = run(plain);
    Set<Violation> violations = new LinkedHashSet<>(first.violations());
    if (first.tasks().isAnyStarted()) {
      violations.addAll(run(plain.withOverlap()).violations());
    }
    for (Scenario.Injection injection : first.possibleFailures()) {
      violations.addAll(run(plain.with(injection)).violations());
    }
    if (!Collections.disjoint(ids(first), ids(run(plain.inSecondInstance())))) {
      violations.add(new Violation(Violation.Kind.SAME_ID_IN_SECOND_INSTANCE, List.of()));
    }
    return violations;
  }

  private static List<String> ids(Run run) {
    return run.producers().stream().map(EnforcingProducer::id).toList();
  }

  private Run run(Scenario scenario) throws Exception {
    Method main =
        (hasStaticState ? compilation.load(program) : loaded).getMethod("main", String[].class);
    return Run.of(scenario, () -> main.invoke(null, (Object) scenario.input().arguments()));
  }
}
