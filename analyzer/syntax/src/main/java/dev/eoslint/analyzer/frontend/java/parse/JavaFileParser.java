package dev.eoslint.analyzer.frontend.java.parse;

import dev.eoslint.analyzer.frontend.java.scan.Outline;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.frontend.java.sketch.Fragment;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

  private enum Bodies {
    IN_PLACE,
    APART,
    SKIPPED
  }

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
    Tokens tokens = Tokens.of(text);
    // Generated classes, such as those of Protobuf, get this large.
    return parse(tokens, tokens.count() > JavaSyntax.MAX_TOKENS ? Bodies.APART : Bodies.IN_PLACE);
  }

  /**
   * Parses each method of {@code text} on its own. JavaParser loses a whole file at some errors,
   * such as one in a switch, which then cost only their method.
   */
  public ParsedJava parseByMethods(SourceText text) {
    return parse(Tokens.of(text), Bodies.APART);
  }

  /** Parses the declarations in {@code text}, and leaves the bodies of its methods empty. */
  public JavaFile parseDeclarations(SourceText text) {
    return parse(Tokens.of(text), Bodies.SKIPPED).file();
  }

  private ParsedJava parse(Tokens tokens, Bodies bodies) {
    Nesting nesting = new Nesting(tokens);
    Optional<Notice> refusal = tokens.unclosed().map(SyntaxErrors::lexical).or(nesting::measure);
    if (refusal.isPresent()) {
      return new ParsedJava(
          new JavaFile(tokens.source().path(), "", List.of(), List.of()), List.of(refusal.get()));
    }
    Outline outline = Outline.of(tokens);
    Preamble preamble = outline.preamble().with(assumed);
    Set<Integer> apart = new HashSet<>(nesting.blocksApart());
    if (bodies == Bodies.APART) {
      apart.addAll(outline.bodies());
    }
    // Beside the file's own class, or a class that is broken, stray code is a syntax error.
    return fragmentIn(tokens, outline)
        .map(fragment -> new JavaSyntax(tokens, preamble, apart).fragment(fragment))
        .filter(parsed -> parsed.notices().isEmpty() || outline.types().isEmpty())
        .orElseGet(() ->
            new JavaSyntax(tokens, preamble, apart)
                .file(bodies == Bodies.SKIPPED ? outline.bodies() : Set.of()));
  }

  private static Optional<Fragment> fragmentIn(Tokens tokens, Outline outline) {
    String name = JavaSyntax.classNameOf(tokens.source().path());
    return name.equals("module-info")
            || name.equals("package-info")
            || outline.types().stream().anyMatch(type -> type.name().equals(name))
        ? Optional.empty()
        : Fragment.of(tokens, outline.preamble().end());
  }

  /** Parses some lines, so that all that parses is loaded when the first file comes. */
  public static void prepare() {
    new JavaFileParser().parse(new SourceText("Sample.java", SAMPLE));
  }
}
