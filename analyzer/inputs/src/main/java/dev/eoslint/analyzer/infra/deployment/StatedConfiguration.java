package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies what the user has named under {@code configuration} to the environments that were found.
 */
final class StatedConfiguration {
  private final StatedFileReader reader;
  private final List<StatedFile> files;

  StatedConfiguration(
      ConfigurationFiles tree, Modules modules, List<RuntimeFacts.Configuration> entries) {
    this.reader = new StatedFileReader(tree, modules);
    this.files =
        reader.read(entries).stream()
            .filter(file -> !Environments.isDevelopmentStage(file.entry().environment()))
            .toList();
  }

  List<StatedFile> files() {
    return files;
  }

  List<Notice> errors() {
    return reader.errors();
  }

  /** Returns whether a workload comes from a named file, and so is no environment of its own. */
  boolean renders(Workload workload) {
    return files.stream()
        .flatMap(file -> file.workloads().keySet().stream())
        .anyMatch(each -> each.declaration().equals(workload.declaration()));
  }

  /**
   * A file without an environment goes over all of them. A named environment goes over the one of
   * its name, or else over those whose paths name no stage, and takes their place.
   */
  List<Target> over(ApplicationModule module, List<Target> found) {
    List<StatedFile> own =
        files.stream()
            .filter(file ->
                file.entry().covers(module) && reader.applicationsOf(file.entry()).contains(module))
            .toList();
    if (own.isEmpty()) {
      return found;
    }
    List<Target> common = rendered(module, own, "").orElse(found);
    List<Target> rest = new ArrayList<>(common);
    List<Target> targets = new ArrayList<>();
    for (String name :
        own.stream()
            .map(file -> file.entry().environment())
            .filter(each -> !each.isEmpty())
            .distinct()
            .toList()) {
      List<Target> bases = basesOf(name, common);
      rest.removeAll(bases);
      rendered(module, own, name)
          .orElse(bases)
          .forEach(base -> targets.add(base.named(name, name).with(filesOf(name, own))));
    }
    rest.forEach(target -> targets.add(target.with(filesOf("", own))));
    return Targets.ordered(targets);
  }

  private static List<Target> basesOf(String name, List<Target> found) {
    return Stream.<Predicate<Target>>of(
            each -> each.name().equals(name) || each.stage().equals(name),
            each ->
                Stages.wordsOf(name).size() == 1
                    && Environments.isProduction(name)
                    && Environments.isProduction(each.stage()),
            each -> each.stage().isEmpty())
        .map(fits -> found.stream().filter(fits).toList())
        .filter(fitting -> !fitting.isEmpty())
        .findFirst()
        .orElse(List.of(Target.unseen(List.of())));
  }

  private static List<StatedFile> filesOf(String environment, List<StatedFile> own) {
    return own.stream()
        .filter(file -> List.of("", environment).contains(file.entry().environment()))
        .toList();
  }

  /** The output of Helm or Kustomize replaces what was made of their inputs. */
  private static Optional<List<Target>> rendered(
      ApplicationModule module, List<StatedFile> own, String environment) {
    List<Workload> workloads =
        own.stream()
            .filter(file -> file.entry().environment().equals(environment))
            .flatMap(file -> file.running(module).stream())
            .toList();
    return workloads.isEmpty()
        ? Optional.empty()
        : Optional.of(new Targets(module, workloads).listAll());
  }
}
