package dev.eoslint.libraries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A fixture as an application, and a library of some of its classes. */
record SplitProject(Map<String, String> application, Map<String, String> library) {
  private static final Pattern SOURCE_ROOT = Pattern.compile(".*src/main/(java|resources)/");
  private static final Pattern ENTRY_POINT =
      Pattern.compile(
          "@KafkaListener|@Scheduled|@\\w+Mapping|void main\\(|@SpringBootApplication|@\\w+EventListener|\\b(Function|Consumer)<.*\\(\\) \\{");

  /** Makes a library of a module. */
  static SplitProject atModule(Path fixture, String module) throws IOException {
    return split(filesOf(fixture), path -> path.startsWith(module + "/"));
  }

  /** Makes a library of all classes that start nothing, and need none that does. */
  static SplitProject belowEntryPoints(Path fixture) throws IOException {
    Map<String, String> files = filesOf(fixture);
    Map<String, String> moved = new TreeMap<>(files);
    moved
        .keySet()
        .removeIf(path -> !path.endsWith(".java") || !SOURCE_ROOT.matcher(path).lookingAt());
    moved.keySet().removeIf(path -> ENTRY_POINT.matcher(files.get(path)).find());
    if (moved.size() == files.keySet().stream().filter(path -> path.endsWith(".java")).count()) {
      moved
          .keySet()
          .removeIf(path -> files.keySet().stream().noneMatch(user -> uses(files, user, path)));
    }
    boolean changed = true;
    while (changed) {
      List<String> staying =
          files.keySet().stream().filter(path -> !moved.containsKey(path)).toList();
      changed =
          moved
              .keySet()
              .removeIf(path -> staying.stream().anyMatch(used -> uses(files, path, used)));
    }
    return split(files, moved::containsKey);
  }

  private static boolean uses(Map<String, String> files, String user, String used) {
    return !user.equals(used)
        && used.endsWith(".java")
        && Pattern.compile("\\b" + used.replaceAll(".*/|\\.java", "") + "\\b")
            .matcher(files.get(user))
            .find();
  }

  private static SplitProject split(Map<String, String> files, Predicate<String> inLibrary) {
    SplitProject project = new SplitProject(new TreeMap<>(), new TreeMap<>());
    files.forEach((path, text) -> {
      if (!inLibrary.test(path)) {
        project.application.put(path, text);
      } else if (SOURCE_ROOT.matcher(path).lookingAt()) {
        project.library.put(SOURCE_ROOT.matcher(path).replaceFirst(""), text);
      }
    });
    return project;
  }

  static Map<String, String> filesOf(Path fixture) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(fixture)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(fixture.relativize(file).toString().replace('\\', '/'), Files.readString(file));
      }
    }
    return files;
  }

  /** Writes the application into {@code folder}, and returns that. */
  Path writeTo(Path folder) throws IOException {
    for (Map.Entry<String, String> file : application.entrySet()) {
      Path target = folder.resolve(file.getKey());
      Files.createDirectories(target.getParent());
      Files.writeString(target, file.getValue());
    }
    return folder;
  }
}
