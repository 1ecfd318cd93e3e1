package dev.eoslint.benchmarks.speed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A file of the editing benchmark, with its text on disk. */
record EditedFile(Path path, String text) {

  static EditedFile listenerIn(Path root) throws IOException {
    return first(
        root, ".*/src/main/.*\\.java", "(?m)^\\s*@(KafkaListener|Incoming)\\b|ConsumerRecords<");
  }

  /** Looks in the module of the listener, so that the edit concerns its application. */
  static EditedFile settingsOf(EditedFile listener) throws IOException {
    Path main =
        Stream.iterate(listener.path, Objects::nonNull, Path::getParent)
            .filter(folder -> folder.endsWith("src/main"))
            .findFirst()
            .orElseThrow();
    return first(main, ".*\\.(properties|ya?ml)", "kafka|bootstrap");
  }

  /** Returns the text with another field or setting. */
  String changed(int number) {
    String name = path.toString();
    if (name.endsWith(".java")) {
      return new StringBuilder(text)
          .insert(text.lastIndexOf('}'), "int edit" + number + " = 0;\n")
          .toString();
    }
    return text + "\nedit: " + number + "\n";
  }

  private static EditedFile first(Path folder, String path, String content) throws IOException {
    Pattern sought = Pattern.compile(content);
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file :
          all.filter(Files::isRegularFile)
              .filter(each -> each.toUri().getPath().matches(path))
              .sorted()
              .toList()) {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        if (sought.matcher(text).find()) {
          return new EditedFile(file, text);
        }
      }
    }
    throw new IOException("No file %s in %s contains %s.".formatted(path, folder, content));
  }
}
