package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.speed.Copies;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A case or a repository that both builds run on.
 *
 * @param name what the output calls it
 */
public record Tree(String name, Checkout checkout, boolean isCase) {

  static final String EXPECT = "EXPECT";

  List<String> checkOptions() throws IOException {
    boolean strict =
        isCase
            && Files.readAllLines(checkout.root().resolve(EXPECT), StandardCharsets.ISO_8859_1)
                .stream()
                .noneMatch(line -> line.strip().equals("defaults"));
    return strict ? List.of("--strict") : List.of();
  }

  /** Returns a checksum of its files and of the libraries on its class path. */
  String digest() throws IOException {
    Digest digest = new Digest().text(folderName()).content(checkout.root());
    for (Path library : libraries()) {
      digest
          .text(library.toString())
          .content(library.endsWith("*") ? library.resolveSibling("") : library);
      if (library.toString().endsWith(".jar")) {
        digest.content(Path.of(library.toString().replaceFirst("\\.jar$", "-sources.jar")));
      }
    }
    return digest.hex();
  }

  /**
   * Returns it as a repository of its own, copied to {@code scratch} unless it is one. Otherwise a
   * project around it could become the root of the run.
   */
  public Checkout isolated(Path scratch) throws IOException {
    Path root = checkout.root();
    if (Files.exists(root.resolve(".git"))) {
      return checkout;
    }
    Path copy = scratch.resolve(folderName());
    Copies.copyExactly(root.toRealPath(), copy);
    Files.createDirectory(copy.resolve(".git"));
    if (checkout.classPath().isPresent()) {
      Files.write(
          Path.of(copy + ".classpath"),
          libraries().stream()
              .map(each -> each.startsWith(root) ? copy.resolve(root.relativize(each)) : each)
              .map(Path::toString)
              .toList());
    }
    return new Checkout(copy);
  }

  /** eoslint guesses from names, and that of a case only describes the case. */
  private String folderName() {
    return isCase ? "project" : checkout.name();
  }

  private List<Path> libraries() throws IOException {
    Optional<Path> list = checkout.classPath();
    String text = list.isPresent() ? Files.readString(list.get()) : "";
    return Stream.of(text.split("\\R|" + File.pathSeparator))
        .filter(entry -> !entry.isBlank())
        .map(entry -> checkout.root().resolve(entry.strip()).normalize())
        .toList();
  }
}
