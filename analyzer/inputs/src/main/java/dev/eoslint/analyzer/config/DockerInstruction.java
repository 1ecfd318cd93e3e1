package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An instruction of a Dockerfile, with the lines that continue it.
 *
 * <p>Source: the <a href="https://docs.docker.com/reference/dockerfile/">Dockerfile reference</a>.
 *
 * @param keyword in capitals
 * @param hereDocuments the text of those that follow it
 */
public record DockerInstruction(String keyword, Text arguments, Site site, String hereDocuments) {
  /** Takes the place of line continuations and comments, so that offsets stay those of the file. */
  private static final String GAP = "\0";

  /** Keeps a file of many marks without an end from taking quadratic time. */
  private static final int MAX_DOCUMENT_LINES = 2_000;

  private static final Pattern KEYWORD = Pattern.compile("[\\s\\x00]*+(\\w++)[\\s\\x00]*+");
  private static final Pattern BACKTICK_ESCAPES =
      Pattern.compile("(?i)(?:#\\h*+(?:syntax|check)\\h*+=.*+\\R)*+#\\h*+escape\\h*+=\\h*+`");

  /**
   * A shell word that starts a here-document, or quoted text, in which {@code <<} starts none. The
   * name is any word. Source: {@code frontend/dockerfile/parser/parser.go} of BuildKit.
   */
  private static final Pattern HERE_DOCUMENT =
      Pattern.compile(
          "(?<!\\S)\\d*+<<(?<tabs>-?+)\\h*+(?<name>(?:\"[^\"]*+\"|'[^']*+'|[^\\s<\"'])++)"
              + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|\\\\.");

  private static final Set<String> WITH_HERE_DOCUMENTS = Set.of("ADD", "COPY", "ONBUILD", "RUN");

  /** A part of an instruction that knows its place. */
  public static final class Text {
    private final SourceText file;
    private final String withGaps;
    private final int offset;

    private Text(SourceText file, String withGaps, int offset) {
      int start = 0;
      int end = withGaps.length();
      while (start < end && withGaps.charAt(start) <= ' ') {
        start++;
      }
      while (start < end && withGaps.charAt(end - 1) <= ' ') {
        end--;
      }
      this.file = file;
      this.withGaps = withGaps.substring(start, end);
      this.offset = offset + start;
    }

    /** Returns it as one line, with its quotes. */
    public String written() {
      return withGaps.replace(GAP, "");
    }

    public Site site() {
      return file.site(offset, offset + withGaps.length());
    }

    /** Returns the parts that match and are not blank. */
    public List<Text> find(Pattern part) {
      return part.matcher(withGaps)
          .results()
          .map(found -> new Text(file, found.group(), offset + found.start()))
          .filter(found -> !found.withGaps.isEmpty())
          .toList();
    }

    /** Returns what follows the first match of {@code separator}; nothing if there is none. */
    public Text after(Pattern separator) {
      Matcher found = separator.matcher(withGaps);
      int start = found.find() ? found.end() : withGaps.length();
      return new Text(file, withGaps.substring(start), offset + start);
    }
  }

  /** Returns the instructions of any text in order. */
  public static List<DockerInstruction> in(SourceText file) {
    String escape = BACKTICK_ESCAPES.matcher(file.content()).lookingAt() ? "`" : "\\";
    List<DockerInstruction> instructions = new ArrayList<>();
    int line = 1;
    while (line <= file.lineCount()) {
      int start = file.offset(line, 1);
      StringBuilder joined = new StringBuilder();
      boolean continues = true;
      for (; continues && line <= file.lineCount(); line++) {
        String content = file.line(line).stripTrailing();
        if (!content.isEmpty() && !content.stripLeading().startsWith("#")) {
          continues = content.endsWith(escape);
          joined.append(GAP.repeat(file.offset(line, 1) - start - joined.length()));
          joined.append(content, 0, content.length() - (continues ? 1 : 0));
        }
      }
      Matcher keyword = KEYWORD.matcher(joined);
      if (keyword.lookingAt()) {
        Text whole = new Text(file, joined.toString(), start);
        String name = keyword.group(1).toUpperCase(Locale.ROOT);
        int next = WITH_HERE_DOCUMENTS.contains(name) ? afterHereDocuments(whole, line) : line;
        String documents =
            IntStream.range(line, next).mapToObj(file::line).collect(Collectors.joining("\n"));
        instructions.add(
            new DockerInstruction(name, whole.after(KEYWORD), whole.site(), documents));
        line = next;
      }
    }
    return instructions;
  }

  /** A mark whose end never comes, as in {@code $((1 << 8))}, hides nothing. */
  private static int afterHereDocuments(Text instruction, int next) {
    SourceText file = instruction.file;
    int line = next;
    Matcher mark = HERE_DOCUMENT.matcher(instruction.written());
    while (mark.find()) {
      if (mark.group("name") != null) {
        String end = mark.group("name").replaceAll("[\"'\\\\]", "");
        UnaryOperator<String> trim =
            mark.group("tabs").isEmpty() ? String::stripTrailing : String::strip;
        line =
            IntStream.rangeClosed(line, Math.min(file.lineCount(), line + MAX_DOCUMENT_LINES))
                .filter(each -> trim.apply(file.line(each)).equals(end))
                .map(last -> last + 1)
                .findFirst()
                .orElse(line);
      }
    }
    return line;
  }
}
