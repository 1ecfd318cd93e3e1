package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.index.FileBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.regex.Pattern;

/**
 * Blanks out the comments of a file, so that a search of its text finds only code and settings.
 * Positions stay as they are. The file need not parse, and what is in doubt is not a comment.
 */
final class Comments {
  /** Java reads these escapes as line ends and delimiters, even in a comment. */
  private static final Pattern ESCAPED_DELIMITER = Pattern.compile("\\\\u++00(?i:0a|0d|2a|2f)");

  private final String text;
  private final FileKind kind;
  private final BitSet found = new BitSet();

  private Comments(String text, FileKind kind) {
    this.text = text;
    this.kind = kind;
  }

  /** Returns the text with spaces in place of its comments. */
  static String blanked(String text, FileKind kind, String path) {
    BitSet comments = in(text, kind, path);
    if (comments.isEmpty()) {
      return text;
    }
    char[] code = text.toCharArray();
    for (int at = comments.nextSetBit(0); at >= 0; at = comments.nextSetBit(at)) {
      for (int end = comments.nextClearBit(at); at < end; at++) {
        code[at] = Lines.isEnd(code[at]) ? code[at] : ' ';
      }
    }
    return new String(code);
  }

  /** Returns the bytes with spaces at the offsets of {@code comments}. */
  static FileBytes blanked(FileBytes content, BitSet comments) {
    if (comments.isEmpty()) {
      return content;
    }
    // The file can have become shorter since its comments were found.
    byte[] code = Arrays.copyOf(content.bytes(), Math.max(content.length(), comments.length()));
    for (int start = comments.nextSetBit(0); start >= 0; ) {
      int end = comments.nextClearBit(start);
      Arrays.fill(code, start, end, (byte) ' ');
      start = comments.nextSetBit(end);
    }
    return new FileBytes(code, content.length());
  }

  /** Returns the bytes without the comments that are no suppression or promise. */
  static FileBytes blankedExceptDirectives(FileBytes content, FoundFile file) {
    BitSet comments = in(content, file);
    for (int start = comments.nextSetBit(0); start >= 0; ) {
      int end = comments.nextClearBit(start);
      if (new String(content.bytes(), start, end - start, StandardCharsets.ISO_8859_1)
          .contains("eoslint:")) {
        comments.clear(start, end);
      }
      start = comments.nextSetBit(end);
    }
    return blanked(content, comments);
  }

  /** Returns the offsets of the bytes in comments. The words of a compiled class have none. */
  static BitSet in(FileBytes content, FoundFile file) {
    return file.content() instanceof FoundFile.InJar entry && entry.file().inherited().isPresent()
        ? new BitSet()
        : in(content.bytewise(), file.kind(), file.path().toString());
  }

  private static BitSet in(String text, FileKind kind, String path) {
    // A version catalogue has the comments of a shell script, not those of a build script.
    Comments comments = new Comments(text, path.endsWith(".toml") ? FileKind.SHELL : kind);
    if (kind != FileKind.JAVA || !text.contains("\\u") || !ESCAPED_DELIMITER.matcher(text).find()) {
      for (int at = 0; at < text.length(); ) {
        at = comments.past(at);
      }
    }
    return comments.found;
  }

  /** Returns the end of the comment, literal or other text that starts at an offset. */
  private int past(int at) {
    return switch (kind) {
      case JAVA, GRADLE, OTHER_JVM_SOURCE, JSON, MESSAGE_SCHEMA -> inCode(at);
      case YAML, SHELL, DOTENV, HOCON -> inSettings(at);
      case PROPERTIES -> inProperties(at);
      case XML -> inXml(at);
      case SQL, LUA -> inSql(at);
      case OTHER_TEXT -> inOtherText(at);
    };
  }

  private int inCode(int from) {
    for (int at = from; at < text.length(); at++) {
      char first = text.charAt(at);
      if (first == '"' || first == '\'') {
        return literal(at);
      } else if (first == '/' && text.startsWith("//", at)) {
        return comment(at, Lines.endOf(text, at));
      } else if (first == '/' && text.startsWith("/*", at)) {
        return block(at, "*/");
      }
    }
    return text.length();
  }

  /** Inside a word, as in a URL or in {@code $#}, no comment starts. Nor does a quote in "it's". */
  private int inSettings(int at) {
    char before = at == 0 ? '\n' : text.charAt(at - 1);
    boolean startsWord = Character.isWhitespace(before);
    return switch (text.charAt(at)) {
      case '#' -> startsWord ? comment(at, Lines.endOf(text, at)) : at + 1;
      case '/' ->
          kind == FileKind.HOCON && startsWord && text.startsWith("//", at)
              ? comment(at, Lines.endOf(text, at))
              : at + 1;
      case '!' ->
          kind == FileKind.HOCON && Lines.isEnd(before)
              ? comment(at, Lines.endOf(text, at))
              : at + 1;
      case '{' ->
          text.startsWith("{{/*", at) || text.startsWith("{{- /*", at)
              ? block(text.indexOf('/', at), "*/")
              : at + 1;
      case '"', '\'' -> Character.isLetterOrDigit(before) ? at + 1 : literal(at);
      default -> at + 1;
    };
  }

  /** The language is not known, so the comments of scripts, of C and of INI files all count. */
  private int inOtherText(int at) {
    char before = at == 0 ? '\n' : text.charAt(at - 1);
    if (Character.isWhitespace(before) && text.startsWith("/*", at)) {
      return block(at, "*/");
    }
    boolean opens =
        (Character.isWhitespace(before) && text.startsWith("//", at))
            || (Lines.isEnd(before)
                && (text.charAt(at) == ';'
                    || text.startsWith("::", at)
                    || text.regionMatches(true, at, "rem ", 0, 4)));
    return opens ? comment(at, Lines.endOf(text, at)) : inSettings(at);
  }

  /** Only a whole line is a comment, and not one that continues a value. */
  private int inProperties(int start) {
    char first = text.charAt(start);
    if (Character.isWhitespace(first)) {
      return start + 1;
    } else if (first == '#' || first == '!') {
      return comment(start, Lines.endOf(text, start));
    }
    int at = start;
    while (at < text.length() && !Lines.isEnd(text.charAt(at))) {
      at += text.charAt(at) != '\\' ? 1 : text.startsWith("\r\n", at + 1) ? 3 : 2;
    }
    return at;
  }

  private int inXml(int at) {
    if (text.startsWith("<!--", at)) {
      return block(at, "-->");
    }
    return next(text.startsWith("<![CDATA[", at) ? "]]>" : "<!", at + 1);
  }

  /** Hints and the conditional code of MySQL only look like comments. */
  private int inSql(int at) {
    return switch (text.charAt(at)) {
      case '\'', '"' -> literal(at);
      case '-' -> text.startsWith("--", at) ? comment(at, Lines.endOf(text, at)) : at + 1;
      case '/' ->
          text.startsWith("/*", at) && !text.startsWith("/*+", at) && !text.startsWith("/*!", at)
              ? block(at, "*/")
              : at + 1;
      default -> at + 1;
    };
  }

  private int literal(int start) {
    char quote = text.charAt(start);
    String triple = quote == '"' ? "\"\"\"" : "'''";
    boolean isBlock = text.startsWith(triple, start);
    int width = isBlock ? triple.length() : 1;
    int at = start + width;
    while (at < text.length() && (isBlock || !Lines.isEnd(text.charAt(at)))) {
      if (text.charAt(at) == quote && (!isBlock || text.startsWith(triple, at))) {
        return at + width;
      }
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return at;
  }

  /** A comment that is never closed hides nothing, so that the file is parsed and reported. */
  private int block(int start, String closer) {
    int end = next(closer, start + 2);
    return end == text.length() ? end : comment(start, end + closer.length());
  }

  private int comment(int start, int end) {
    found.set(start, end);
    return end;
  }

  private int next(String part, int from) {
    int at = text.indexOf(part, from);
    return at < 0 ? text.length() : at;
  }
}
