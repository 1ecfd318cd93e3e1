package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** What the path of a schema file says about whether and when it runs. */
@TextParser
final class MigrationPaths {
  private static final Pattern VERSIONED = Pattern.compile("V\\d.*__.*\\.sql");

  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /** Flyway goes by version across folders, and runs repeatable migrations last. */
  static final Comparator<String> ORDER =
      Comparator.comparing(MigrationPaths::isRepeatable)
          .thenComparing(MigrationPaths::isOfFlyway)
          .thenComparing(path -> padded(isOfFlyway(path) ? Folders.name(path) : path))
          .thenComparing(Comparator.naturalOrder());

  private MigrationPaths() {}

  static boolean isOfFlyway(String path) {
    return VERSIONED.matcher(Folders.name(path)).matches() || isRepeatable(path);
  }

  /** Flyway runs each migration in its default location, whatever its description says. */
  static boolean isUndo(String path) {
    boolean setAside = Guess.UNDO_FOLDER.matches(path.substring(path.lastIndexOf("src/main/") + 1));
    return isOfFlyway(path)
        ? setAside && !path.contains("db/migration/")
        : setAside || Guess.UNDO_SCRIPT.matches(Folders.name(path));
  }

  /** Returns the paths among {@code all} that an include in the file {@code from} means. */
  static List<String> resolve(ChangeLogs.Include include, String from, Collection<String> all) {
    String target =
        normalized((include.relative() ? Folders.beforeName(from) : "") + include.path());
    List<String> found =
        all.stream()
            .filter(path ->
                include.all() ? ("/" + path).contains(target + "/") : ("/" + path).endsWith(target))
            .sorted()
            .toList();
    String module = from.substring(0, from.lastIndexOf("src/main/") + 1);
    List<String> own = found.stream().filter(path -> path.startsWith(module)).toList();
    return own.isEmpty() ? found : own;
  }

  /** Returns a location with a leading slash, and without {@code classpath:} and dot segments. */
  static String normalized(String location) {
    List<String> segments = new ArrayList<>();
    for (String segment : location.replaceFirst("(classpath\\*?|file):", "").split("/", -1)) {
      if (segment.equals("..") && !segments.isEmpty()) {
        segments.remove(segments.size() - 1);
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    return "/" + String.join("/", segments);
  }

  private static boolean isRepeatable(String path) {
    return Folders.name(path).startsWith("R__");
  }

  /** Pads numbers, so that {@code V10} follows {@code V9}, and {@code V1.1} follows {@code V1}. */
  private static String padded(String path) {
    return NUMBER
        .matcher(path.replace("__", " "))
        .replaceAll(
            number -> "0".repeat(Math.max(0, 20 - number.group().length())) + number.group());
  }
}
