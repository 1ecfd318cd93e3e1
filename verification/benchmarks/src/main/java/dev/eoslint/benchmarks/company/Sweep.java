package dev.eoslint.benchmarks.company;

import dev.eoslint.benchmarks.report.Launcher;
import dev.eoslint.benchmarks.speed.Copies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lints the services of one repository in each {@link Company}. */
record Sweep(Launcher eoslint, Monorepo repository) {

  /** Where {@code docs/reference/libraries.md} has Maven write the class path of a service. */
  private static final String CLASS_PATH = "target/classpath.txt";

  /** What a change of company has done to one objection of a service. */
  record Trial(Company company, String service, Objection objection, boolean kept) {}

  /** Returns the trials of at most {@code most} services: those with the most objections. */
  List<Trial> trials(int most) throws IOException, InterruptedException {
    List<String> services = repository.services();
    List<Objection> whole = services.isEmpty() ? List.of() : lint(".");
    if (whole.isEmpty() && services.size() < 2) {
      return List.of();
    }
    repository.remove(services);
    List<Objection> ofLibraries = lint(".");
    repository.restore(services);
    List<Trial> trials = new ArrayList<>();
    for (String service :
        services.stream()
            .sorted(Comparator.comparing(it -> -whole.stream().filter(row -> row.isIn(it)).count()))
            .limit(most)
            .toList()) {
      trials.addAll(trialsOf(service, services, whole, ofLibraries));
    }
    return trials;
  }

  private List<Trial> trialsOf(
      String service, List<String> services, List<Objection> whole, List<Objection> ofLibraries)
      throws IOException, InterruptedException {
    List<String> others = services.stream().filter(other -> !other.equals(service)).toList();
    List<Trial> trials = new ArrayList<>();
    List<Objection> selected = lint(service);

    repository.remove(others);
    List<Objection> alone = others.isEmpty() ? whole : lint(".");
    // What the libraries have without any service is not this one's.
    List<Objection> own =
        alone.stream()
            .filter(each -> each.isIn(service) || !each.isKeptBy(ofLibraries, service))
            .toList();
    trials.addAll(compare(Company.SELECTED, service, own, selected));
    if (!others.isEmpty()) {
      trials.addAll(compare(Company.AMONG_OTHERS, service, own, whole));

      List<Objection> local = selected.stream().filter(each -> !each.mayComeFromOthers()).toList();
      trials.addAll(compare(Company.ALONE, service, local, alone));
    }
    Path classPath = repository.root().resolve(service).resolve(CLASS_PATH);
    if (Files.exists(classPath)) {
      trials.addAll(
          compare(Company.WITH_CLASS_PATH, service, alone, lint(".", "--classpath=@" + classPath)));
    }
    if (!own.isEmpty()) {
      Path first = repository.addNeighbor(service, "a-neighbor");
      Path last = repository.addNeighbor(service, "z-neighbor");
      trials.addAll(compare(Company.WITH_NEIGHBORS, service, own, lint(".")));
      trials.addAll(compare(Company.SELECTED_WITH_NEIGHBORS, service, own, lint(service)));
      Copies.delete(first);
      Copies.delete(last);
    }
    repository.restore(others);
    return trials;
  }

  private static List<Trial> compare(
      Company company, String service, List<Objection> before, List<Objection> after) {
    return before.stream()
        .map(each -> new Trial(company, service, each, each.isKeptBy(after, service)))
        .toList();
  }

  private List<Objection> lint(String... arguments) throws IOException, InterruptedException {
    Stream<String> gate = Stream.of("check", "--min-severity=warning", "--format=json");
    var outcome =
        eoslint.run(
            Stream.concat(gate, Stream.of(arguments)).toList(),
            repository.root(),
            Duration.ofMinutes(10));
    if (outcome.output().isBlank()) {
      throw new IOException("No report. " + outcome.errors().strip());
    }
    return Objection.allIn(outcome.output());
  }
}
