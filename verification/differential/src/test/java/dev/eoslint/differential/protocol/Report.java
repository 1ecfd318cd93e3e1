package dev.eoslint.differential.protocol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the figures of a batch, and its refuted and missed programs as projects. */
final class Report {
  private final Batch batch;

  Report(Batch batch) {
    this.batch = batch;
  }

  String summary() {
    int breaking = batch.those(Outcome::alwaysBreaks).size();
    return String.format(
        Locale.ROOT,
        "%d programs: %d of %d findings are refuted, in %d programs, and %d are masked. %d of %d that break on every run fail the build (%.1f%%).",
        batch.outcomes().size(),
        claims(Outcome::refuted).count(),
        claims(Outcome::claims).count(),
        batch.those(Outcome::isRefuted).size(),
        claims(Outcome::masked).count(),
        breaking - batch.those(Outcome::isMissed).size(),
        breaking,
        100 * batch.recall());
  }

  /** Replaces the content of {@code folder}. */
  void writeTo(Path folder) throws IOException {
    empty(folder);
    Files.writeString(
        folder.resolve("figures.txt"),
        summary()
            + "\n"
            + byRule()
            + byGroup("fault", program -> List.of(Program.faultOf(program.slip())))
            + byGroup("slip", program -> List.of(program.slip()))
            + byGroup("style", Program::styles));
    write(folder, "refuted", batch.those(Outcome::isRefuted), Outcome::refutation);
    write(folder, "missed", batch.those(Outcome::isMissed), Outcome::miss);
  }

  private Stream<Claim> claims(Function<Outcome, List<Claim>> which) {
    return batch.outcomes().stream().flatMap(outcome -> which.apply(outcome).stream());
  }

  private String byRule() {
    StringBuilder table = new StringBuilder("\nfindings refuted  rule\n");
    for (String title : claims(Outcome::claims).map(Claim::title).distinct().sorted().toList()) {
      Predicate<Claim> same = claim -> claim.title().equals(title);
      table.append(
          String.format(
              Locale.ROOT,
              "%8d %7d  %s\n",
              claims(Outcome::claims).filter(same).count(),
              claims(Outcome::refuted).filter(same).count(),
              title));
    }
    return table.toString();
  }

  private String byGroup(String heading, Function<Program, List<String>> groups) {
    StringBuilder table =
        new StringBuilder("\nprograms refuted breaking missed  " + heading + "\n");
    for (String group :
        batch.outcomes().stream()
            .flatMap(each -> groups.apply(each.program()).stream())
            .distinct()
            .sorted()
            .toList()) {
      Batch members = new Batch(batch.those(each -> groups.apply(each.program()).contains(group)));
      table.append(
          String.format(
              Locale.ROOT,
              "%8d %7d %8d %6d  %s\n",
              members.outcomes().size(),
              members.those(Outcome::isRefuted).size(),
              members.those(Outcome::alwaysBreaks).size(),
              members.those(Outcome::isMissed).size(),
              group));
    }
    return table.toString();
  }

  private static void write(
      Path folder, String name, List<Outcome> outcomes, Function<Outcome, String> reason)
      throws IOException {
    StringBuilder index = new StringBuilder();
    for (Outcome outcome : outcomes) {
      Program program = outcome.program();
      String line =
          String.join(
                  "\t",
                  name + "/" + program.name(),
                  program.slip(),
                  reason.apply(outcome),
                  String.join(" ", program.styles()))
              + "\n";
      Files.writeString(
          program.writeTo(folder.resolve(name).resolve(program.name())).resolve("REASON"), line);
      index.append(line);
    }
    Files.writeString(folder.resolve(name + ".tsv"), index);
  }

  private static void empty(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(Files.createDirectories(folder))) {
      for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
