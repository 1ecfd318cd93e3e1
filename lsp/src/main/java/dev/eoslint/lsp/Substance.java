package dev.eoslint.lsp;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.lint.suppression.Comment;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The parts of a text that findings depend on: all but its layout and its plain comments. Two texts
 * of the same substance have the same findings, at other positions.
 */
final class Substance {

  /** Begins each suppression and promise. */
  private static final String MARK = "eoslint:";

  private static final String OPERATORS = "+-*/%&|^<>=!:.";

  private final List<Part> parts;
  private final Deferred<List<?>> structure;

  private record Part(int start, int end, String content) {}

  private Substance(List<Part> parts, Supplier<List<?>> structure) {
    this.parts = parts;
    this.structure = new Deferred<>(structure);
  }

  static Substance of(SourceText text) {
    Optional<FileKind> kind = FileKind.of(text.path());
    if (kind.isEmpty() || text.content().length() > SourceTree.MAXIMAL_SIZE) {
      return whole(text);
    }
    return switch (kind.get()) {
      case JAVA -> ofJava(text);
      case YAML -> ofLines(text, () -> ConfigReaders.yaml().read(text));
      case PROPERTIES -> ofLines(text, () -> ConfigReaders.springProperties().read(text));
      case JSON,
          XML,
          MESSAGE_SCHEMA,
          HOCON,
          DOTENV,
          SHELL,
          SQL,
          LUA,
          GRADLE,
          OTHER_JVM_SOURCE,
          OTHER_TEXT ->
          whole(text);
    };
  }

  boolean isSameAs(Substance other) {
    return parts.size() == other.parts.size()
        && IntStream.range(0, parts.size())
            .allMatch(i -> parts.get(i).content().equals(other.parts.get(i).content()))
        && structure.get().equals(other.structure.get());
  }

  /**
   * Returns where an offset is in a text of the same substance; empty if it touches no part.
   *
   * @param isEnd whether it ends a range, and so stays with the first of two adjacent parts
   */
  OptionalInt find(int offset, boolean isEnd, Substance other) {
    int found =
        Collections.binarySearch(
            parts, new Part(offset, offset, ""), Comparator.comparingInt(Part::start));
    int index = found >= 0 ? found : -found - 2;
    if (isEnd && index > 0 && parts.get(index - 1).end() == offset) {
      index--;
    }
    return index < 0 || offset > parts.get(index).end()
        ? OptionalInt.empty()
        : OptionalInt.of(other.parts.get(index).start() + offset - parts.get(index).start());
  }

  private static Substance whole(SourceText text) {
    return new Substance(List.of(part(text, 0, text.content().length())), List::of);
  }

  private static Substance ofJava(SourceText text) {
    Tokens tokens = Tokens.of(text);
    if (tokens.unclosed().isPresent()) {
      return whole(text);
    }
    List<Part> parts = new ArrayList<>();
    for (int last = 0; last < tokens.count(); last++) {
      int start = tokens.start(last);
      while (joinsNext(tokens, last)) {
        last++;
      }
      parts.add(part(text, start, tokens.end(last)));
    }
    if (!text.content().contains(MARK)) {
      return new Substance(parts, List::of);
    }
    Comment.inJava(text).values().stream()
        .filter(comment -> comment.content().contains(MARK) || mayBeReason(comment))
        .forEach(comment -> parts.add(part(text, comment.start(), comment.end())));
    parts.sort(Comparator.comparingInt(Part::start));
    // A suppression or promise reaches to the end of a line.
    return new Substance(parts, () -> lineBreaks(text, parts));
  }

  /** The scanner splits operators, and {@code - -a} is not {@code --a}. */
  private static boolean joinsNext(Tokens tokens, int token) {
    return token + 1 < tokens.count()
        && tokens.end(token) == tokens.start(token + 1)
        && IntStream.of(token, token + 1)
            .allMatch(each -> OPERATORS.indexOf(tokens.kind(each)) >= 0);
  }

  /** The reason of a {@code @SuppressWarnings} is the comment after it. */
  private static boolean mayBeReason(Comment comment) {
    String line = comment.text().line(comment.line());
    String before = line.substring(0, comment.text().columnOf(comment.start()) - 1);
    return line.contains(MARK)
        || (before.contains(")") && comment.text().content().contains('"' + MARK));
  }

  private static List<Boolean> lineBreaks(SourceText text, List<Part> parts) {
    return IntStream.range(1, parts.size())
        .mapToObj(i -> text.lineOf(parts.get(i - 1).end()) < text.lineOf(parts.get(i).start()))
        .toList();
  }

  private static Substance ofLines(SourceText text, Supplier<ConfigFile> reader) {
    List<Part> parts = new ArrayList<>();
    for (int number = 1; number <= text.lineCount(); number++) {
      String line = text.line(number);
      boolean hasCode = !line.isBlank() && !line.stripLeading().startsWith("#");
      // Helm also runs the actions in a comment.
      if (hasCode || line.contains(MARK) || line.contains("{{")) {
        int start = text.offset(number, 1);
        parts.add(new Part(start, start + line.length(), line));
      }
    }
    return new Substance(parts, () -> entries(DeepStack.call(reader)));
  }

  /** What looks like a comment can be a line of a value, or separate two documents. */
  private static List<?> entries(ConfigFile file) {
    return List.of(
        file.notices(),
        file.documents().stream()
            .map(document ->
                document.entries().stream()
                    .map(entry -> Map.entry(entry.key(), entry.value()))
                    .toList())
            .toList());
  }

  private static Part part(SourceText text, int start, int end) {
    return new Part(start, end, text.content().substring(start, end));
  }
}
