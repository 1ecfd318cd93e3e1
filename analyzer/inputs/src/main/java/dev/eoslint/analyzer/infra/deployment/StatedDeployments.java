package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Notice;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The instance counts in the settings, as deployments like those of manifests. */
public record StatedDeployments(List<RuntimeFacts.Instances> stated, Modules modules) {

  /** Returns both kinds, so that an outdated setting cannot hide a manifest that scales up. */
  public List<Deployment> addTo(List<Deployment> fromFiles) {
    return Stream.concat(
            fromFiles.stream(), modules.withSources().stream().flatMap(this::deployments))
        .toList();
  }

  /** Returns a note for each count that has no effect. */
  public List<Notice> notes() {
    return stated.stream()
        .filter(count -> modules.withSources().stream().noneMatch(module -> applies(count, module)))
        .map(count ->
            new Notice(
                Notice.Level.NOTE,
                count.site(),
                "This entry of 'instances' matches no application's folder."))
        .toList();
  }

  private Stream<Deployment> deployments(ApplicationModule module) {
    String name =
        module.root().isEmpty() ? module.names().stream().findFirst().orElse(".") : module.root();
    return stated.stream()
        .filter(count -> applies(count, module))
        .max(Comparator.comparingInt(count -> count.folder().length()))
        .stream()
        .flatMap(count ->
            modules.deployedWith(module).stream()
                .map(part ->
                    new Deployment(
                        name,
                        "application",
                        count.site(),
                        count.count(),
                        Deployment.Names.UNKNOWN,
                        Optional.of(part),
                        /* exact= */ true)));
  }

  /** A library runs as often as its users do, unless it is named itself. */
  private boolean applies(RuntimeFacts.Instances count, ApplicationModule module) {
    return count.folder().equals(module.root())
        || (count.covers(module)
            && (modules.applications().contains(module) || modules.isService(module)));
  }
}
