package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The outline of a Kotlin file: its comments, brackets and declarations. That is enough to place
 * results and suppressions, while what the code does is read from its classes.
 */
public final class KotlinText {
  /** The outline of a file, kept until the file changes. */
  public static final Derivation<KotlinText> OF_FILE = (file, text) -> new KotlinText(text);

  private static final String NAME = "(?:`[^`\\n]++`|[\\p{L}_][\\p{L}\\p{N}_]*+)";
  private static final Pattern PACKAGE =
      Pattern.compile("(?m)^[ \\t]*+package\\s++([\\p{L}_`][\\p{L}\\p{N}_`.]*+)");

  /** A function or property can have type parameters and a receiver before its name. */
  private static final Pattern DECLARATION =
      Pattern.compile(
          "(?<![:\\w])(?:(class|interface|object)[ \\t]++|(fun(?! interface)|val|var)\\b[ \\t]*+(?:<[^\\n(=]{1,200}?>[ \\t]++)?(?:[\\w.]++(?:<[^\\n(=]{0,200}>)?\\??\\.|\\w++\\.)*)("
              + NAME
              + ")");

  private static final Pattern DATA_HEAD = Pattern.compile("\\b(?:data|enum)\\s++class\\s++$");
  private static final Pattern BEHAVIOR =
      Pattern.compile("\\b(?:fun|init|by|constructor)\\b|\\b[gs]et\\s*+\\(|=\\s*+\\{");
  private static final Pattern FRAMEWORK =
      Pattern.compile(
          "\\b(?:(?:org\\.apache|reactor)\\.kafka|org\\.springframework(?!\\.format\\.)|io\\.(?:micronaut|smallrye|quarkus)|org\\.eclipse\\.microprofile)\\.");

  private static final Pattern ONLY_ANNOTATIONS =
      Pattern.compile("\\s*+(?:@[\\w.:]++(?:\\(\\))?\\s*+)++");
  private static final Pattern CONTINUES =
      Pattern.compile(
          "\\s*+(?:[.={]|\\?[.:]|:(?!:)|&&|\\|\\||(?:else(?! *->)|catch|finally|where|by)\\b|[gs]et\\()");
  private static final Pattern HAS_HEAD =
      Pattern.compile(
          "@|(?:[a-z]++ ++)*?(?:fun|class|object|interface|if|for|while|when|try)\\b|}");

  /**
   * A class, function or property.
   *
   * @param keyword such as {@code fun}
   * @param start the offset of its first annotation or modifier
   * @param nameStart the offset of its name
   * @param end the offset after it
   */
  public record Declaration(String keyword, String name, int start, int nameStart, int end) {
    boolean holds(int offset) {
      return start <= offset && offset < end;
    }
  }

  private final SourceText text;
  private final KotlinScanner scanned;
  private final String code;
  private final Deferred<List<Declaration>> declarations = new Deferred<>(this::findDeclarations);

  /** Reads a file, which need not be valid. */
  public KotlinText(SourceText text) {
    this.text = text;
    this.scanned = new KotlinScanner(text.content());
    this.code = scanned.code();
  }

  /** Returns whether a path is that of a Kotlin source file. */
  public static boolean isKotlin(String path) {
    return Site.startOf(path).hasExtension(".kt");
  }

  public SourceText text() {
    return text;
  }

  /** Returns the text with spaces in the place of comments and of what strings hold. */
  public String code() {
    return code;
  }

  /** Returns the end of each comment by its start, in order. */
  public Map<Integer, Integer> comments() {
    return scanned.comments();
  }

  /** Returns a part of the text, with its strings and without its comments. */
  public String withoutComments(int start, int end) {
    StringBuilder part = new StringBuilder(text.content().substring(start, end));
    comments()
        .forEach((from, to) -> {
          if (from >= start && to <= end) {
            part.replace(from - start, to - start, " ".repeat(to - from));
          }
        });
    return part.toString();
  }

  /** Returns the folders of the package, each with a slash after it. */
  String packageFolder() {
    Matcher name = PACKAGE.matcher(code);
    return name.find() ? name.group(1).replace("`", "").replace('.', '/') + "/" : "";
  }

  /** Returns the declarations at any depth, in order. */
  public List<Declaration> declarations() {
    return declarations.get();
  }

  /**
   * Returns whether it declares only data classes and enums, and imports nothing of Kafka or of a
   * framework that could run them.
   */
  public boolean isOnlyData() {
    int end = 0;
    for (Declaration each : declarations()) {
      if (each.nameStart() >= end) {
        if (!DATA_HEAD.matcher(code).region(each.start(), each.nameStart()).find()) {
          return false;
        }
        end = each.end();
      }
    }
    return !FRAMEWORK.matcher(code).find();
  }

  /** Returns whether it has a function, an accessor, a lambda or an initializer block. */
  public boolean hasBehavior() {
    return BEHAVIOR.matcher(code).find();
  }

  /** Returns the classes and functions around a place, from the outside in. */
  public List<Declaration> around(Site site) {
    int offset = text.offset(site.startLine(), site.startColumn());
    return declarations().stream()
        .filter(each -> !each.keyword().startsWith("va") && each.holds(offset))
        .toList();
  }

  private List<Declaration> findDeclarations() {
    return DECLARATION
        .matcher(code)
        .results()
        .map(found ->
            new Declaration(
                Objects.requireNonNullElse(found.group(1), found.group(2)),
                found.group(3).replace("`", ""),
                startOf(found.start()),
                found.start(3),
                Math.max(found.end(), endOf(found.start()))))
        .toList();
  }

  /** Goes back over the modifiers and annotations before a keyword. */
  private int startOf(int keyword) {
    int start = keyword;
    while (true) {
      int end = skipSpaceBefore(start);
      int word = end > 0 && code.charAt(end - 1) == ')' ? scanned.partnerOf(end - 1) : end;
      while (word > 0
          && (Character.isJavaIdentifierPart(code.charAt(word - 1))
              || ".:".indexOf(code.charAt(word - 1)) >= 0)) {
        word--;
      }
      if (word > 0 && code.charAt(word - 1) == '@' && !code.startsWith("file:", word)) {
        start = word - 1;
      } else if (word < end
          && text.lineOf(word) == text.lineOf(keyword)
          && code.substring(word, end).matches("[a-z]++")) {
        start = word;
      } else {
        return start;
      }
    }
  }

  private int skipSpaceBefore(int offset) {
    int end = offset;
    while (end > 0 && Character.isWhitespace(code.charAt(end - 1))) {
      end--;
    }
    return end;
  }

  /** Returns the offset after the declaration, parameter or statement that begins at an offset. */
  public int endOf(int start) {
    return scanFrom(start, /* stopsAtBody= */ false);
  }

  /** Returns the declaration or statement that begins on a line. */
  public Site constructAt(int line) {
    int start = text.offset(line, 1);
    while (start < code.length() && Character.isWhitespace(code.charAt(start))) {
      start++;
    }
    return text.site(start, endOf(start));
  }

  /** Like {@link #endOf}, but for a declaration or a control statement only up to its body. */
  public int endOfHead(int start) {
    return scanFrom(start, HAS_HEAD.matcher(code).region(start, code.length()).lookingAt());
  }

  private int scanFrom(int start, boolean stopsAtBody) {
    StringBuilder outside = new StringBuilder();
    int angles = 0;
    for (int index = start; index < code.length(); index++) {
      char character = code.charAt(index);
      boolean endsLine = character == '\n' || character == '\r';
      if (character == '{' && stopsAtBody) {
        return index + 1;
      } else if ("([{".indexOf(character) >= 0) {
        outside.append(character);
        index = Math.max(index, scanned.partnerOf(index));
        character = code.charAt(index);
      } else if ((index > start && ")]};".indexOf(character) >= 0)
          || (endsLine && isComplete(outside, index))) {
        return Math.max(start, skipSpaceBefore(index));
      } else if (character == '<' || character == '>') {
        angles = Math.max(0, angles + (character == '<' ? 1 : -1));
      } else if (character == ','
          && angles == 0
          && !outside.toString().matches("(?s).*\\b(class|object|interface)\\b.*")) {
        return index;
      }
      outside.append(character);
    }
    return Math.max(start, skipSpaceBefore(code.length()));
  }

  /** Returns whether a line break ends a construct, given its text outside of brackets. */
  private boolean isComplete(StringBuilder outside, int lineBreak) {
    int last = skipSpaceBefore(lineBreak) - 1;
    return last >= 0
        && "=,.:+&|".indexOf(code.charAt(last)) < 0
        && !ONLY_ANNOTATIONS.matcher(outside).matches()
        && !CONTINUES.matcher(code).region(lineBreak, code.length()).lookingAt();
  }

  /**
   * Widens a range of names to the expression that they are in: its receiver, arguments and
   * lambdas.
   */
  Site expressionAround(int from, int to) {
    int start = from;
    while (start > 0 && code.charAt(start - 1) == '.') {
      int receiver = start - 1;
      while (receiver > 0
          && (Character.isJavaIdentifierPart(code.charAt(receiver - 1))
              || "?!)]".indexOf(code.charAt(receiver - 1)) >= 0)) {
        receiver = Math.min(receiver - 1, scanned.partnerOf(receiver - 1));
      }
      start = receiver;
    }
    int end = to;
    Matcher arguments = Pattern.compile("(?:<[\\w<>,.?* ]{1,200}>)?(?:[(\\[]| ?\\{)").matcher(code);
    while (arguments.region(end, code.length()).lookingAt()
        && scanned.partnerOf(arguments.end() - 1) >= arguments.end()) {
      end = scanned.partnerOf(arguments.end() - 1) + 1;
    }
    for (int index = start; index < end; index++) {
      end = Math.max(end, scanned.partnerOf(index) + 1);
    }
    return text.site(start, end);
  }
}
