package dev.eoslint.benchmarks.plant;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.Position;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** A file of a tree, with line feeds as its line breaks. */
record Source(String file, String text) {
  static Source read(Path tree, String file) throws IOException {
    Path path = tree.resolve(file);
    String text =
        Files.exists(path) ? new String(Files.readAllBytes(path), StandardCharsets.UTF_8) : "";
    return new Source(file, text.replace("\r\n", "\n").replace('\r', '\n'));
  }

  boolean isJava() {
    return file.endsWith(".java");
  }

  ParseResult<CompilationUnit> parse() {
    return new JavaParser(
            new ParserConfiguration()
                .setLanguageLevel(ParserConfiguration.LanguageLevel.BLEEDING_EDGE)
                .setAttributeComments(false))
        .parse(text);
  }

  boolean has(Pattern pattern) {
    return pattern.matcher(text).find();
  }

  /** Returns an id that differs from that of any other place. */
  String idAt(int offset) {
    return "ledger-" + Integer.toUnsignedString(file.hashCode()) + "-" + offset;
  }

  int start(Node node) {
    return offset(node.getBegin().orElseThrow());
  }

  int end(Node node) {
    return offset(node.getEnd().orElseThrow()) + 1;
  }

  Edit replace(Node node, String replacement) {
    return new Edit(start(node), end(node), replacement);
  }

  private int offset(Position position) {
    int start = 0;
    for (int line = 1; line < position.line; line++) {
      start = text.indexOf('\n', start) + 1;
    }
    return start + position.column - 1;
  }

  /** Returns the edited text, in which each line keeps its number. */
  String with(List<Edit> edits) {
    StringBuilder result = new StringBuilder(text);
    for (Edit edit :
        edits.stream().sorted(Comparator.comparingInt(Edit::start).reversed()).toList()) {
      String breaks = text.substring(edit.start(), edit.end()).replaceAll("[^\n]", "");
      result.replace(edit.start(), edit.end(), edit.text() + breaks);
    }
    return result.toString();
  }
}
