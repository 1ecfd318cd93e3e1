package dev.eoslint.analyzer.frontend.java.parse;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.function.Consumer;

/**
 * Parses Java files on the calling thread, which needs a deep stack for long expressions. The
 * parser and the trees it returns are thread-safe.
 */
public final class JavaFileParser {

  /** Holds what most files hold. */
  static final String SAMPLE =
      """
      package sample;

      import java.util.List;

      @Deprecated
      public final class Sample<T extends Comparable<T>> implements Runnable {
        private static final int LIMIT = 1 + 2;
        private final List<String> names = new java.util.ArrayList<>();

        public Sample(String... given) {
          this.names.addAll(List.of(given));
        }

        @Override
        public void run() {
          for (int index = 0; index < LIMIT && !names.isEmpty(); index++) {
            names.removeIf(name -> name.length() > LIMIT);
          }
          for (String name : names) {
            try (AutoCloseable resource = () -> {}) {
              if (name == null) {
                continue;
              }
              names.forEach(System.out::println);
            } catch (Exception failure) {
              throw new IllegalStateException((String) "text" + name, failure);
            } finally {
              names.clear();
            }
          }
          while (true) {
            return;
          }
        }
      }
      """;

  /** Up to this many characters, a body costs less than to come back for it. */
  private static final int SHORT_BODY = 60;

  private final List<JavaFile.Import> assumed;

  /** Creates a parser that knows only the imports that are written. */
  public JavaFileParser() {
    this(List.of());
  }

  /** Creates a parser that reads a file as if it also had these imports. */
  public JavaFileParser(List<JavaFile.Import> assumed) {
    this.assumed = List.copyOf(assumed);
  }

  /** Parses {@code text}; what is not understood becomes a notice. */
  public ParsedJava parse(SourceText text) {
    return new FileParsing(text, assumed, notice -> {}).parse(body -> false);
  }

  /**
   * Parses the declarations in {@code text}, and the body of a method when somebody looks at its
   * statements.
   *
   * @param later takes the notice of a body that is not understood, on the thread that reads it
   */
  public ParsedJava parseDeclarations(SourceText text, Consumer<Notice> later) {
    return new FileParsing(text, assumed, later)
        .parse(body -> body.end() - body.start() > SHORT_BODY);
  }

  /** Parses some lines, so that all that parses is loaded when the first file comes. */
  public static void prepare() {
    new JavaFileParser().parse(new SourceText("Sample.java", SAMPLE));
  }
}
