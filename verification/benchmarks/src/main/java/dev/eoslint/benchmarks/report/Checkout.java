package dev.eoslint.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A tree in a folder of trees. Its class path, if any, lies beside it as NAME.classpath. */
public record Checkout(Path root) {

  public Checkout {
    root = root.toAbsolutePath().normalize();
  }

  /** Returns where {@code owner/name} belongs in {@code trees}, whether or not it is there. */
  public static Checkout in(Path trees, String repository) {
    return new Checkout(trees.resolve(folderOf(repository)));
  }

  /** Returns the name of the folder for {@code owner/name}. */
  public static String folderOf(String repository) {
    return repository.replace('/', '+');
  }

  /** Returns the folders in {@code trees} that are not hidden, by name. */
  public static List<Checkout> allIn(Path trees) throws IOException {
    try (Stream<Path> entries = Files.list(trees)) {
      return entries
          .filter(Files::isDirectory)
          .sorted()
          .map(Checkout::new)
          .filter(each -> !each.name().startsWith("."))
          .toList();
    }
  }

  /** Returns the name of its folder. */
  public String name() {
    return String.valueOf(root.getFileName());
  }

  /**
   * Returns its root.
   *
   * @throws IOException when it is missing; the message asks for {@code commit}
   */
  public Path require(String commit) throws IOException {
    if (!Files.isDirectory(root)) {
      throw new IOException("Check out " + commit + " as " + root + ".");
    }
    return root;
  }

  /** Returns the file that lists its jars. */
  public Optional<Path> classPath() {
    return Optional.of(Path.of(root + ".classpath")).filter(Files::exists);
  }

  /** Returns the options that give eoslint its class path. */
  public List<String> options() {
    return classPath().map(file -> "--classpath=@" + file).stream().toList();
  }
}
