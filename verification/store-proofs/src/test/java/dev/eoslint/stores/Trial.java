package dev.eoslint.stores;

import static java.util.stream.Collectors.toSet;

import dev.eoslint.stores.ServiceHost.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One generated service, from its first build to the runs of its repair. */
final class Trial {

  private final Surroundings choices;
  private final Project project;
  private final Repair repair;
  private final Map<String, String> faults = new TreeMap<>();
  private boolean workedBefore = true;
  private boolean givenCode;

  /** What the original does without failures, with one consumer and with three. */
  private record Behavior(Result alone, Result together) {}

  /** Writes the service as its first build sees it. */
  Trial(Surroundings choices, Path root) throws IOException {
    this.choices = choices;
    Wiring wiring = new Wiring(choices);
    project = wiring.project(root);
    repair = new Repair(choices, project);
    repair.write(/* laterWrite= */ false);
    wiring.writeSchema(project.resources());
  }

  Surroundings choices() {
    return choices;
  }

  Project project() {
    return project;
  }

  /** Returns what went wrong, by the step that showed it. */
  Map<String, String> faults() {
    return faults;
  }

  boolean workedBefore() {
    return workedBefore;
  }

  /** Returns whether each repeated write got code as its cure. */
  boolean givenCode() {
    return givenCode;
  }

  /** Runs the service before and after its repair, on the same database as in an upgrade. */
  void run(ServiceHost host) throws IOException, InterruptedException {
    Gate first = Gate.on(project.root(), "first-build");
    Optional<Behavior> original = runOriginal(host);
    repair.followOnBeans(first);
    if (original.isEmpty() && choices.mayLackManager()) {
      // It has no behavior to keep until it gets its manager.
      workedBefore = false;
      faults.remove("ORIGINAL");
      original = runOriginal(host);
    }
    repair(first);
    if (original.isPresent() && givenCode && !faults.containsKey("PASTE")) {
      runRepaired(host, original.get());
    }
  }

  /** Lints the service, follows what is printed, and lints it again. */
  void repair() throws IOException {
    Gate first = Gate.on(project.root(), "first-build");
    repair.followOnBeans(first);
    repair(first);
  }

  private void repair(Gate first) throws IOException {
    repair.write(/* laterWrite= */ false);
    if (follow(first, "FIRST_BUILD", /* laterWrite= */ false)) {
      expectGreen(first, "second-build");
      if (choices.laterWrite()) {
        repair.write(/* laterWrite= */ true);
        if (follow(Gate.on(project.root(), "later-build"), "LATER_BUILD", /* laterWrite= */ true)) {
          expectGreen(first, "last-build");
        }
      }
    }
  }

  /** Pastes the call that a red build prints, and returns whether that was possible. */
  private boolean follow(Gate build, String step, boolean laterWrite) throws IOException {
    if (build.green()) {
      faults.put(step, "it is green");
      return false;
    }
    try {
      givenCode = repair.followOnWrites(build);
    } catch (Repair.Unclear unclear) {
      givenCode = true;
      faults.put("PASTE", unclear.getMessage());
      return false;
    }
    repair.write(laterWrite);
    return givenCode;
  }

  private void expectGreen(Gate first, String name) throws IOException {
    Gate build = Gate.on(project.root(), name);
    if (!build.green()) {
      Stream<String> red = build.findings().stream().filter(Gate::fails).map(Trial::headline);
      faults.put("STILL_RED", Stream.concat(red, build.unchecked().stream()).toList().toString());
    }
    Set<String> told = first.findings().stream().map(Trial::kind).collect(toSet());
    List<String> untold =
        build.findings().stream()
            .filter(finding -> !told.contains(kind(finding)))
            .map(Trial::headline)
            .toList();
    if (!untold.isEmpty()) {
      faults.put("NEW_FINDING", untold.toString());
    }
  }

  /** Returns what the service does without an inbox, unless it is no fair original. */
  private Optional<Behavior> runOriginal(ServiceHost host)
      throws IOException, InterruptedException {
    // Once Liquibase has found nothing to do, it skips the next migration in the same process.
    host.clear(choices.server());
    repair.write(choices.laterWrite());
    try (ServiceHost.Started service = host.start(choices, project)) {
      Orders few = Orders.few(choices);
      Result alone = service.run(few, Fault.NO_FAILURE);
      if (!few.areHandledIn(alone)) {
        return unfair("it does not work: " + alone);
      }
      if (service.run(few, Fault.FAILED_COMMIT).equals(alone)) {
        return unfair("a failed commit does it no harm");
      }
      Result inTurn = service.run(Orders.many(choices), Fault.NO_FAILURE).unordered();
      Result together = service.runThreeConsumers(Orders.many(choices));
      return together.equals(inTurn)
          ? Optional.of(new Behavior(alone, together))
          : unfair("with three consumers, it " + together.differenceFrom(inTurn));
    } catch (ServiceHost.Broken broken) {
      return unfair(broken.step() + " " + broken.getMessage());
    }
  }

  private Optional<Behavior> unfair(String reason) {
    faults.put("ORIGINAL", reason);
    return Optional.empty();
  }

  private void runRepaired(ServiceHost host, Behavior original)
      throws IOException, InterruptedException {
    try (ServiceHost.Started service = host.start(choices, project)) {
      for (Fault fault : Fault.values()) {
        try {
          compare(fault.name(), service.run(Orders.few(choices), fault), original.alone());
        } catch (ServiceHost.Broken broken) {
          faults.put(broken.step(), broken.getMessage());
        }
      }
      compare(
          "THREE_CONSUMERS", service.runThreeConsumers(Orders.many(choices)), original.together());
    } catch (ServiceHost.Broken broken) {
      faults.put(broken.step(), broken.getMessage());
    }
  }

  private void compare(String step, Result repaired, Result original) {
    if (!repaired.equals(original)) {
      faults.put(step, "it " + repaired.differenceFrom(original));
    }
  }

  private static String kind(Parts finding) {
    return finding.text("severity") + " " + finding.text("rule");
  }

  private static String headline(Parts finding) {
    return kind(finding) + ": " + finding.text("message");
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("\n" + project.root() + " " + choices);
    faults.forEach((step, fault) -> text.append("\n  ").append(step).append(": ").append(fault));
    return text.toString();
  }
}
