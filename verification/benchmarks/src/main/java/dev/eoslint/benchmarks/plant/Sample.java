package dev.eoslint.benchmarks.plant;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.rounds.Row;
import dev.eoslint.benchmarks.rounds.SwitchedCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The repositories of the sweep, as listed in the folder of the benchmarks. */
record Sample(Path benchmarks) {
  List<Row> repositories() throws IOException {
    return Row.read(benchmarks.resolve("planted/repositories.tsv"));
  }

  List<Row> exclusions() throws IOException {
    return Row.read(benchmarks.resolve("planted/exclusions.tsv"));
  }

  static boolean isSwitched(Row repository) {
    return repository.text("origin").startsWith("switched/");
  }

  /**
   * Copies a repository, with transactions turned on if it is a switched service, and returns the
   * copy.
   */
  Path copy(Row repository, Path trees, Path copies) throws IOException {
    Path tree = Checkout.in(trees, repository.text("repo")).require(repository.text("commit"));
    Path copy = Checkout.in(copies, repository.text("repo")).root();
    if (Files.exists(copy)) {
      throw new IOException(copy + " exists. Name a new folder for the copies.");
    }
    if (isSwitched(repository)) {
      String folders = rowsOf(repository, "services.tsv").get(0).text("folders");
      SwitchedCopy.write(
          tree, List.of(folders.split(",", -1)), rowsOf(repository, "edits.tsv"), copy);
    } else {
      SwitchedCopy.write(tree, List.of("."), List.of(), copy);
    }
    return copy;
  }

  private List<Row> rowsOf(Row repository, String file) throws IOException {
    return Row.read(benchmarks.resolve(repository.text("origin")).resolve(file)).stream()
        .filter(row -> row.text("repo").equals(repository.text("repo")))
        .toList();
  }
}
