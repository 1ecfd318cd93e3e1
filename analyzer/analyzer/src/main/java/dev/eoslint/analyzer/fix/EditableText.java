package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Optional;

/** A file's text, with what it takes to write edits that fit in. */
record EditableText(SourceText source) {

  String content() {
    return source.content();
  }

  int start(Site site) {
    return source.offset(site.startLine(), site.startColumn());
  }

  int end(Site site) {
    return source.offset(site.endLine(), site.endColumn());
  }

  String at(Site site) {
    return content().substring(start(site), end(site));
  }

  TextEdit replace(int start, int end, String replacement) {
    return new TextEdit(source.site(start, end), replacement);
  }

  TextEdit insert(int offset, String text) {
    return replace(offset, offset, text);
  }

  /** Adds lines below the one that holds {@code offset}, which keeps a comment at its end. */
  TextEdit insertLinesAfter(int offset, List<String> lines) {
    String lineEnd = lineBreakAt(offset);
    return insert(endOfLine(offset), lineEnd + String.join(lineEnd, lines));
  }

  /** Adds lines above the one that holds {@code offset}. */
  TextEdit insertLinesBefore(int offset, List<String> lines) {
    String lineEnd = lineBreakAt(offset);
    return insert(source.offset(source.lineOf(offset), 1), String.join(lineEnd, lines) + lineEnd);
  }

  /** Removes the lines of {@code site}, if nothing else is on them. */
  Optional<TextEdit> removeLines(Site site) {
    int first = source.offset(site.startLine(), 1);
    boolean alone =
        content().substring(first, start(site)).isBlank() && restOfLine(end(site)).isBlank();
    return alone && site.endLine() < source.lineCount()
        ? Optional.of(replace(first, source.offset(site.endLine() + 1, 1), ""))
        : Optional.empty();
  }

  /** Returns the white space that the line with {@code offset} starts with. */
  String indentAt(int offset) {
    String line = source.line(source.lineOf(offset));
    return line.substring(0, line.length() - line.stripLeading().length());
  }

  boolean startsLine(int offset) {
    return source.columnOf(offset) - 1 == indentAt(offset).length();
  }

  String restOfLine(int offset) {
    return content().substring(offset, Math.max(offset, endOfLine(offset)));
  }

  /** Returns how the line with {@code offset} ends, or else the one before it. */
  String lineBreakAt(int offset) {
    int line = Math.min(source.lineOf(offset), source.lineCount() - 1);
    return line < 1
        ? "\n"
        : content().substring(endOfLine(source.offset(line, 1)), source.offset(line + 1, 1));
  }

  private int endOfLine(int offset) {
    int line = source.lineOf(offset);
    return source.offset(line, 1) + source.line(line).length();
  }
}
