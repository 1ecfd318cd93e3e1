package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.report.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A public repository that speed is measured on.
 *
 * @param repository its owner and name on GitHub
 * @param goal the ratio of PMD's time to eoslint's that is aimed at
 */
record PublicTree(String repository, String commit, String goal) {

  static List<PublicTree> all() throws IOException {
    try (InputStream list =
        Objects.requireNonNull(PublicTree.class.getResourceAsStream("public-trees.tsv"))) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split("\t", -1))
          .map(cells -> new PublicTree(cells[0], cells[1], cells[2]))
          .toList();
    }
  }

  /** Returns its checkout among {@code trees}, if there is one. */
  Optional<Path> in(Path trees) {
    return Optional.of(Checkout.in(trees, repository).root()).filter(Files::isDirectory);
  }

  String howToGet() {
    return "Check out %s at %s as %s to measure it."
        .formatted(repository, commit, Checkout.folderOf(repository));
  }
}
