package dev.eoslint.oracle.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A project with one pipeline: the method {@code run} of {@code Worker}, the listener method of
 * {@code Listener}, or the method {@code publish} of {@code Relay}, in the package {@link
 * #packageOf}.
 *
 * @param features the choices that made it, for people; slips begin with {@code !}
 * @param files the texts by their paths in the project
 * @param slips the lines that its slips have added or changed, as {@code File.java:12}
 */
public record Program(
    String id,
    Family family,
    List<String> features,
    List<Sink> sinks,
    Map<String, String> files,
    List<String> slips) {

  public static final String SCHEMA = "src/main/resources/schema.sql";
  public static final String SETTINGS = "src/main/resources/application.yml";

  /** The package of the entities and repositories, whose text is the same in all programs. */
  public static final String SHARED_PACKAGE = "com.acme.model";

  public static final String SHARED_FOLDER = "src/main/java/com/acme/model/";

  /** The table that has a row for each event when a relay starts. */
  public static final String OUTBOX = "outbox_events";

  /** The table whose only row has the id up to which a relay has sent. */
  public static final String OUTBOX_POSITION = "outbox_position";

  public Program {
    features = List.copyOf(features);
    sinks = List.copyOf(sinks);
    files = Collections.unmodifiableMap(new TreeMap<>(files));
    slips = List.copyOf(slips);
  }

  /** Creates a program without slips. */
  public Program(
      String id,
      Family family,
      List<String> features,
      List<Sink> sinks,
      Map<String, String> files) {
    this(id, family, features, sinks, files, List.of());
  }

  /** Returns this program, with the lines that its careful twin does not have as its slips. */
  public Program slippedFrom(Program careful) {
    Set<String> common =
        careful.files.values().stream()
            .flatMap(String::lines)
            .map(String::strip)
            .collect(Collectors.toSet());
    return new Program(
        id, family, features, sinks, files, linesWhere(line -> !common.contains(line)));
  }

  /** Returns the places of the lines that pass a test, which gets them without indentation. */
  public List<String> linesWhere(Predicate<String> test) {
    List<String> places = new ArrayList<>();
    files.forEach((path, text) -> {
      List<String> lines = text.lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        if (test.test(lines.get(i).strip())) {
          places.add(path.substring(path.lastIndexOf('/') + 1) + ":" + (i + 1));
        }
      }
    });
    return List.copyOf(places);
  }

  /** Returns the package of a program. Each has its own, so that many compile together. */
  public static String packageOf(String id) {
    return "com.acme." + id.replace("-", "");
  }

  /** Returns the path of the source of one of a program's classes. */
  public static String pathOf(String id, String className) {
    return "src/main/java/" + packageOf(id).replace('.', '/') + "/" + className + ".java";
  }

  public boolean hasEntities() {
    return files.keySet().stream().anyMatch(path -> path.startsWith(SHARED_FOLDER));
  }

  /** Writes the project into a folder, which is created if it is missing. */
  public void writeTo(Path folder) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(Objects.requireNonNull(path.getParent()));
      Files.writeString(path, file.getValue());
    }
  }
}
