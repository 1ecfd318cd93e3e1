package dev.eoslint.oracle.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.oracle.generator.Generator;
import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.proofs.RealBrokers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RealBrokerTest {

  private static final int PROGRAMS_PER_FAMILY = 4;
  private static final int FAULTS_PER_PROGRAM = 4;

  @Test
  void realBrokerGivesTheCountsOfTheStandIn() throws Exception {
    List<Program> programs = sample();
    Compilation compilation = new Compilation(programs);
    List<Tally> all = new ArrayList<>();
    try (var broker = RealBrokers.start();
        Database database = new Database()) {
      RealBroker.prepare(broker.bootstrapServers());
      for (Program program : programs) {
        Subject subject = new Subject(program, compilation, database);
        for (Fault fault : faults(subject)) {
          List<Tally> real =
              subject.run(new Script(fault), new RealBroker(broker.bootstrapServers()));
          assertThat(real)
              .as("%s %s with %s", program.id(), program.features(), fault)
              .isEqualTo(subject.run(new Script(fault), new MemoryBroker()));
          all.addAll(real);
        }
      }
    }
    assertThat(all).anyMatch(tally -> !tally.lost().isEmpty());
    assertThat(all).anyMatch(tally -> !tally.doubled().isEmpty());
  }

  /** Takes programs that send, since they use more of the broker. A relay only appends to it. */
  private static List<Program> sample() {
    List<Program> sending =
        Generator.programs(1, 100).stream()
            .filter(program -> program.sinks().stream().anyMatch(s -> s.name().equals("invoices")))
            .toList();
    return Arrays.stream(Family.values())
        .filter(family -> family != Family.RELAY)
        .flatMap(f -> sending.stream().filter(p -> p.family() == f).limit(PROGRAMS_PER_FAMILY))
        .toList();
  }

  /** Prefers faults whose counts differ from each other, and fills up with any. */
  private static List<Fault> faults(Subject subject) throws Exception {
    Script undisturbed = new Script(Fault.NONE);
    subject.run(undisturbed, new MemoryBroker());
    List<Fault> possible = new ArrayList<>(undisturbed.possibleFaults());
    Collections.shuffle(possible, new Random(1));
    Map<List<Tally>, Fault> byCounts = new LinkedHashMap<>();
    for (Fault fault : possible) {
      byCounts.putIfAbsent(subject.run(new Script(fault), new MemoryBroker()), fault);
    }
    return Stream.concat(byCounts.values().stream(), possible.stream())
        .distinct()
        .limit(FAULTS_PER_PROGRAM)
        .toList();
  }
}
