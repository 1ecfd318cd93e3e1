package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.Assignment;
import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a file gives that the user has named under {@code configuration}.
 *
 * @param workloads those of a rendered chart or overlay, with the modules that they run
 */
public record StatedFile(
    RuntimeFacts.Configuration entry,
    Map<String, Value> variables,
    List<AttachedFile> attached,
    Map<Workload, ApplicationModule> workloads) {

  /** Returns the names of its variables and the keys in its files. */
  public Stream<String> keys() {
    return Stream.concat(
        variables.keySet().stream(),
        attached.stream().flatMap(file -> file.content().entries()).map(ConfigEntry::key));
  }

  /** Returns its variables and the entries of its files. */
  public Stream<Assignment> assignments() {
    return Stream.concat(
        variables.entrySet().stream()
            .map(each ->
                new Assignment(
                    each.getKey(), each.getValue().display(), false, false, entry.site())),
        attached.stream()
            .flatMap(file -> file.content().entries())
            .map(each -> new Assignment(each.key(), each.value(), false, false, entry.site())));
  }

  boolean activatesProfiles() {
    return keys().anyMatch(ProfileActivation::isBy);
  }

  List<Workload> running(ApplicationModule module) {
    return workloads.entrySet().stream()
        .filter(each -> each.getValue().equals(module))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the error for a file that cannot be used, at the place that names it. */
  public static Notice refusal(RuntimeFacts.Configuration entry, String reason) {
    return new Notice(
        Notice.Level.INCOMPLETE,
        entry.site(),
        "The configuration '%s' cannot be used: %s.".formatted(entry.file(), reason));
  }
}
