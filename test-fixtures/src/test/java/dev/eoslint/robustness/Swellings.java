package dev.eoslint.robustness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies a project and lets one place in it swell: some tokens or lines are repeated, or a bracket
 * is nested. In Java, the place is a comment or a string that holds SQL or JSON.
 */
final class Swellings {
  /** Below the limit of each reader, and enough for quadratic work to take minutes. */
  private static final int SIZE = 300_000;

  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9]++|\\\\.|(?s:.)");
  private static final Pattern LINE = Pattern.compile(".*+\\n");
  private static final Pattern IN_JAVA =
      Pattern.compile(
          "(?<=\")(?i:select |update |insert |delete |merge |with |\\{)[^\"\\n]++(?=\")|(?<=// )eoslint:.++");
  private static final Pattern WHOLE = Pattern.compile("(?s).++");
  private static final Pattern KIND =
      Pattern.compile("compose|values|templates|kustomization|application|(?<=\\.)\\w++$|\\w++$");

  /** A file of a project, with the parts that may swell. */
  private record Target(Path project, Path file, List<MatchResult> parts) {}

  /** Each kind is chosen as often as any other, however few files it has. */
  private final List<List<Target>> kinds;

  Swellings(Stream<Path> projects) {
    Map<String, List<Target>> byKind = new TreeMap<>();
    for (Path project : projects.sorted().toList()) {
      for (Path file : filesIn(project)) {
        boolean java = file.toString().endsWith(".java");
        List<MatchResult> parts = (java ? IN_JAVA : WHOLE).matcher(read(file)).results().toList();
        if (!parts.isEmpty()) {
          String kind =
              java
                  ? "java " + parts.get(0).group().substring(0, 1).toUpperCase(Locale.ROOT)
                  : KIND.matcher(project.relativize(file).toString())
                      .results()
                      .map(MatchResult::group)
                      .findFirst()
                      .orElse("");
          byKind
              .computeIfAbsent(kind, any -> new ArrayList<>())
              .add(new Target(project, file, parts));
        }
      }
    }
    byKind.keySet().removeAll(List.of("EXPECT", "expected", "md", "kt"));
    kinds = List.copyOf(byKind.values());
  }

  /** Writes the project of a seed, and returns what has swollen in it. */
  String write(long seed, HostileProject copy) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Target target = oneOf(oneOf(kinds, random), random);
    for (Path file : filesIn(target.project())) {
      copy.write(target.project().relativize(file).toString(), Files.readAllBytes(file));
    }
    MatchResult part = oneOf(target.parts(), random);
    String text = read(target.file());
    Pattern unit = part.group().contains("\n") && random.nextInt(4) == 0 ? LINE : TOKEN;
    List<MatchResult> units =
        unit.matcher(text).region(part.start(), part.end()).results().toList();
    int first = random.nextInt(units.size());
    int start = units.get(first).start();
    int end = units.get(Math.min(first + random.nextInt(8), units.size() - 1)).end();
    String piece = text.substring(start, end);
    String swollen = swollen(piece, random);
    copy.write(
        target.project().relativize(target.file()).toString(),
        text.substring(0, start) + swollen + text.substring(end));
    return "%s at %d: %s"
        .formatted(target.file(), start, swollen.substring(0, 100).replace('\n', '~'));
  }

  private static String swollen(String piece, SplittableRandom random) {
    return switch (random.nextInt(8)) {
      case 0 -> {
        String[] pair =
            oneOf(List.of("( )", "{ }", "[ ]", "${a: }", "$( )", "f( )"), random).split(" ");
        int depth = oneOf(List.of(60, 3_000, SIZE / 5), random);
        yield pair[0].repeat(depth) + piece + pair[1].repeat(depth);
      }
      case 1 -> repeated(number -> piece.substring(piece.length() - 1));
      case 2, 3, 4 -> repeated(number -> piece.replaceFirst("[A-Za-z]++", "$0" + number));
      default -> repeated(number -> piece);
    };
  }

  private static String repeated(IntFunction<String> piece) {
    StringBuilder text = new StringBuilder();
    for (int number = 0; text.length() < SIZE; number++) {
      text.append(piece.apply(number));
    }
    return text.toString();
  }

  private static <T> T oneOf(List<T> options, SplittableRandom random) {
    return options.get(random.nextInt(options.size()));
  }

  private static List<Path> filesIn(Path project) {
    try (Stream<Path> files = Files.walk(project)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
