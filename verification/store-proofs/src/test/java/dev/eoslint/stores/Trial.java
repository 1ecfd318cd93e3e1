package dev.eoslint.stores;

import static java.util.stream.Collectors.toSet;

import dev.eoslint.stores.ServiceHost.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One generated service, from its first build to the runs of its repair. */
final class Trial {

  private final Surroundings choices;
  private final Project project;
  private final Map<String, String> faults = new TreeMap<>();
  private boolean workedBefore = true;
  private boolean givenCode;

  Trial(Surroundings choices, Path root) throws IOException {
    this.choices = choices;
    Wiring wiring = new Wiring(choices);
    Billing billing = new Billing(choices);
    project = wiring.project(root);
    project.write(billing.classes(billing.body()));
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

  /** Returns whether the repeated write got code as its cure. */
  boolean givenCode() {
    return givenCode;
  }

  /** Runs the service before and after its repair, on the same database as in an upgrade. */
  void run(ServiceHost host) throws IOException, InterruptedException {
    host.clear(choices.server());
    Map<String, String> before =
        host.deviations(choices, project, Fault.NO_FAILURE, Fault.FAILED_COMMIT);
    workedBefore = Set.of(Fault.FAILED_COMMIT.name()).containsAll(before.keySet());
    if (before.isEmpty()) {
      faults.put("ORIGINAL", "a failed commit does it no harm");
    } else if (!workedBefore && (before.containsKey("COMPILE") || !choices.mayLackManager())) {
      faults.put("ORIGINAL", before.toString());
    }
    repair();
    if (givenCode && !faults.containsKey("PASTE")) {
      faults.putAll(host.deviations(choices, project, Fault.values()));
    }
  }

  /** Lints the service, follows what is printed, and lints it again. */
  void repair() throws IOException {
    Gate first = Gate.on(project.root(), "first-build");
    if (first.green()) {
      faults.put("FIRST_BUILD", "it is green");
      return;
    }
    Repair repair = new Repair(choices, project, first);
    givenCode = repair.hasCodeForWrite();
    if (!givenCode) {
      return;
    }
    try {
      repair.apply();
    } catch (Repair.Unclear unclear) {
      faults.put("PASTE", unclear.getMessage());
      return;
    }
    Gate second = Gate.on(project.root(), "second-build");
    if (!second.green()) {
      Stream<String> red = second.findings().stream().filter(Gate::fails).map(Trial::headline);
      faults.put(
          "SECOND_BUILD", Stream.concat(red, second.unchecked().stream()).toList().toString());
    }
    Set<String> told = first.findings().stream().map(Trial::kind).collect(toSet());
    List<String> untold =
        second.findings().stream()
            .filter(finding -> !told.contains(kind(finding)))
            .map(Trial::headline)
            .toList();
    if (!untold.isEmpty()) {
      faults.put("NEW_FINDING", untold.toString());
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
