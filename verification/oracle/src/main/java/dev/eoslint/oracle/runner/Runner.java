package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Runs programs without a fault, and then with each fault at each of their steps. */
public final class Runner {

  private static final int PROGRAMS_PER_COMPILATION = 100;

  private Runner() {}

  /** Returns an observation for each program, in their order. */
  public static List<Observation> observe(List<Program> programs) throws IOException {
    List<Observation> observations = new ArrayList<>();
    for (int from = 0; from < programs.size(); from += PROGRAMS_PER_COMPILATION) {
      List<Program> batch =
          programs.subList(from, Math.min(programs.size(), from + PROGRAMS_PER_COMPILATION));
      Compilation compilation = new Compilation(batch);
      try (Database database = new Database()) {
        for (Program program : batch) {
          observations.add(observe(program, compilation, database));
        }
      } catch (SQLException e) {
        throw new IllegalStateException("The database does not work.", e);
      }
    }
    return List.copyOf(observations);
  }

  private static Observation observe(Program program, Compilation compilation, Database database) {
    Map<String, Observation.Harm> harms = new TreeMap<>();
    Script undisturbed = new Script(Fault.NONE);
    Script current = undisturbed;
    try {
      Subject subject = new Subject(program, compilation, database);
      note(subject.run(undisturbed, new MemoryBroker()), undisturbed, undisturbed, harms);
      List<Fault> faults = new ArrayList<>(undisturbed.possibleFaults());
      if (program.family() == Family.LISTENER) {
        faults.addAll(undisturbed.possibleOutages());
      }
      for (Fault fault : faults) {
        current = new Script(fault);
        note(subject.run(current, new MemoryBroker()), current, undisturbed, harms);
        for (Fault second : current.possibleFaults()) {
          current = new Script(fault, second);
          note(subject.run(current, new MemoryBroker()), current, undisturbed, harms);
        }
      }
    } catch (ReflectiveOperationException | SQLException | RuntimeException | AssertionError e) {
      throw new IllegalStateException(
          "Cannot run " + program.id() + " " + program.features() + " with " + current, e);
    }
    return new Observation(List.copyOf(harms.values()));
  }

  private static void note(
      List<Tally> tallies, Script script, Script undisturbed, Map<String, Observation.Harm> harms) {
    for (Tally tally : tallies) {
      for (boolean loss : new boolean[] {true, false}) {
        List<String> events = loss ? tally.lost() : tally.doubled();
        Sink sink = tally.sink();
        if (!events.isEmpty()) {
          // A crash at nearly any step repeats an effect, so it points at none.
          Set<String> places =
              new TreeSet<>(loss || !script.crashes() ? script.struck() : Set.of());
          places.addAll(undisturbed.placesOf(Pattern.compile("\\b" + sink.name() + "\\b")));
          harms.merge(
              sink.name() + " " + loss,
              new Observation.Harm(
                  sink.name(),
                  sink.kind(),
                  loss,
                  events + ": " + script,
                  List.copyOf(places),
                  loss && script.outlastedRetries(events)),
              Observation.Harm::and);
        }
      }
    }
  }
}
