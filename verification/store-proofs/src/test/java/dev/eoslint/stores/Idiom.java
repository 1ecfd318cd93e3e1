package dev.eoslint.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootVersion;

/**
 * The body of a listener, with what it needs around it.
 *
 * @param parts the keys of its entry, over those of its file
 */
record Idiom(String name, Parts parts) {

  private static final Path FOLDER = Path.of("src/test/resources/idioms");

  /** Returns the idioms whose names match {@code -Didioms}, by default all. */
  static List<Idiom> selected() throws IOException {
    Pattern wanted = Pattern.compile(System.getProperty("idioms", ""));
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .sorted()
          .flatMap(Idiom::in)
          .filter(idiom -> wanted.matcher(idiom.name).find())
          .toList();
    }
  }

  private static Stream<Idiom> in(Path file) {
    Parts shared = Parts.read(file);
    String prefix = file.getFileName().toString().replace(".yml", "/");
    return shared.under("idioms").keys().entrySet().stream()
        .map(
            entry -> new Idiom(prefix + entry.getKey(), shared.with((Map<?, ?>) entry.getValue())));
  }

  /** Writes its service, with the fix of its finding if it asks for that. */
  Project write(Path root) throws IOException {
    Project original = writeAsItIs(root);
    return text("pasted").isEmpty()
        ? original
        : new Idiom(name, PastedFix.appliedTo(original)).writeAsItIs(root);
  }

  /** Writes the service, in which a send follows the code unless that has one. */
  private Project writeAsItIs(Path root) throws IOException {
    Project project = new Project(parts, SpringBootVersion.getVersion(), root);
    String code = text("code").strip();
    String send = Project.mentions(code, "kafka") ? "" : "\nkafka.send(\"out\", event.account());";
    project.write(
        Map.of(
            "Intake",
            project.listener("Intake", "String", !text("manager").isEmpty(), code + send)));
    return project;
  }

  Retry retry() {
    return Retry.valueOf(parts.constant("retry"));
  }

  String text(String key) {
    return parts.text(key);
  }

  @Override
  public String toString() {
    return name;
  }
}
