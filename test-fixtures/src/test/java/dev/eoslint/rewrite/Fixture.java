package dev.eoslint.rewrite;

import com.github.javaparser.ast.body.MethodDeclaration;
import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A project in {@code test-fixtures/delivery}.
 *
 * @param texts the content of each file, by its relative path
 */
record Fixture(String name, Map<Path, String> texts, List<JavaFile> sources) {

  static Fixture read(String name) throws IOException {
    Path root = Repository.deliveryCase(name);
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
    return new Fixture(name, texts, sources);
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

  /** Writes the project, with the {@code changed} files in place of its own. */
  void write(Path root, Map<Path, String> changed) throws IOException {
    Map<Path, String> all = new TreeMap<>(texts);
    all.putAll(changed);
    for (Map.Entry<Path, String> file : all.entrySet()) {
      Path copy = root.resolve(file.getKey());
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, file.getValue());
    }
  }
}
