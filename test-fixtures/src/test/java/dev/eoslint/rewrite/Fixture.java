package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A project in {@code test-fixtures}, or a rewritten copy of one.
 *
 * @param texts the content of each file, by its relative path
 */
record Fixture(String name, Map<Path, String> texts, List<JavaFile> sources) {

  static Fixture read(String name) throws IOException {
    return read(Repository.deliveryCase(name));
  }

  static Fixture read(Path root) throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        texts.put(root.relativize(file), Files.readString(file));
      }
    }
    texts.remove(Path.of("EXPECT"));
    List<JavaFile> sources =
        texts.entrySet().stream()
            .filter(file -> file.getKey().toString().endsWith(".java"))
            .flatMap(file -> JavaFile.parse(file.getKey(), file.getValue()).stream())
            .toList();
    return new Fixture(root.getFileName().toString(), texts, sources);
  }

  /** Returns the project after a change, whose code must parse. */
  Fixture with(Change change) {
    Map<Path, String> all = new TreeMap<>(texts);
    Map<Path, JavaFile> parsed = new TreeMap<>();
    sources.forEach(file -> parsed.put(file.path(), file));
    change
        .texts(this)
        .forEach((path, text) -> {
          all.put(path, text);
          parsed.put(
              path,
              JavaFile.parse(path, text)
                  .orElseThrow(() -> new AssertionError("Does not parse:\n" + text)));
        });
    return new Fixture(name, all, List.copyOf(parsed.values()));
  }

  /** Returns what {@code places} finds at each node of a kind. */
  <N extends Node, T> Stream<T> find(Class<N> kind, BiFunction<JavaFile, N, Optional<T>> places) {
    return sources.stream()
        .flatMap(file ->
            file.unit().findAll(kind).stream().flatMap(node -> places.apply(file, node).stream()));
  }

  /** Returns whether the code or the settings contain a match of {@code regex}. */
  boolean mentions(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return texts.values().stream().anyMatch(text -> pattern.matcher(text).find());
  }

  Stream<MethodDeclaration> methods(String method) {
    return sources.stream()
        .flatMap(file -> file.unit().findAll(MethodDeclaration.class).stream())
        .filter(each -> each.getNameAsString().equals(method));
  }

  void write(Path root) throws IOException {
    for (Map.Entry<Path, String> file : texts.entrySet()) {
      Path copy = root.resolve(file.getKey());
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, file.getValue());
    }
  }
}
