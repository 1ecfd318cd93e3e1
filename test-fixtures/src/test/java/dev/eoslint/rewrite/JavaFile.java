package dev.eoslint.rewrite;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.Position;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A parsed source file of a fixture.
 *
 * @param path relative to the fixture
 */
record JavaFile(Path path, String text, CompilationUnit unit) {

  static Optional<JavaFile> parse(Path path, String text) {
    var parsed =
        new JavaParser(
                new ParserConfiguration().setLanguageLevel(ParserConfiguration.LanguageLevel.RAW))
            .parse(text);
    return parsed
        .getResult()
        .filter(unit -> parsed.isSuccessful())
        .map(unit -> new JavaFile(path, text, unit));
  }

  int start(Node node) {
    return offset(node.getBegin().orElseThrow());
  }

  int end(Node node) {
    return offset(node.getEnd().orElseThrow()) + 1;
  }

  String source(Node node) {
    return text.substring(start(node), end(node));
  }

  /** Returns the source of {@code node}, with other code for some of its parts. */
  String source(Node node, List<? extends Node> parts, Function<Node, String> replacement) {
    StringBuilder code = new StringBuilder(source(node));
    int origin = start(node);
    parts.stream()
        .sorted(Comparator.<Node>comparingInt(this::start).reversed())
        .forEach(part ->
            code.replace(start(part) - origin, end(part) - origin, replacement.apply(part)));
    return code.toString();
  }

  private int offset(Position position) {
    int lineStart = 0;
    for (int line = 1; line < position.line; line++) {
      lineStart = text.indexOf('\n', lineStart) + 1;
    }
    return lineStart + position.column - 1;
  }
}
