package dev.eoslint.oracle;

import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import dev.eoslint.oracle.runner.Observation;
import dev.eoslint.oracle.runner.Runner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Keeps observations in a file, by the content of their programs. */
final class ObservationCache {

  private static final int FIELDS_PER_HARM = 6;

  private ObservationCache() {}

  /** Returns an observation for each program, and runs those that the file does not have. */
  static List<Observation> observe(List<Program> programs, Path file) throws IOException {
    Map<String, Observation> known = new LinkedHashMap<>();
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        String[] fields = line.split("\t");
        known.put(fields[0], parse(fields));
      }
    }
    List<Program> missing = programs.stream().filter(p -> !known.containsKey(digest(p))).toList();
    List<Observation> observed = Runner.observe(missing);
    for (int i = 0; i < missing.size(); i++) {
      known.put(digest(missing.get(i)), observed.get(i));
    }
    StringBuilder text = new StringBuilder();
    known.forEach((digest, observation) -> text.append(digest).append(print(observation)));
    Files.writeString(file, text);
    return programs.stream().map(program -> known.get(digest(program))).toList();
  }

  private static String print(Observation observation) {
    return observation.harms().stream()
        .map(h ->
            "\t"
                + h.sink()
                + "\t"
                + h.kind()
                + "\t"
                + h.loss()
                + "\t"
                + h.evidence()
                + "\t"
                + String.join(" ", h.places())
                + "\t"
                + h.pastRetries())
        .collect(Collectors.joining("", "", "\n"));
  }

  private static Observation parse(String[] fields) {
    List<Observation.Harm> harms = new ArrayList<>();
    for (int i = 1; i < fields.length; i += FIELDS_PER_HARM) {
      harms.add(
          new Observation.Harm(
              fields[i],
              Sink.Kind.valueOf(fields[i + 1]),
              Boolean.parseBoolean(fields[i + 2]),
              fields[i + 3],
              fields[i + 4].isEmpty() ? List.of() : List.of(fields[i + 4].split(" ", -1)),
              Boolean.parseBoolean(fields[i + 5])));
    }
    return new Observation(harms);
  }

  private static String digest(Program program) {
    String content = program.sinks() + " " + program.files();
    return UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
