package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shared code and files that applications have covered with their own configuration.
 *
 * @param files paths of sources and property files that are covered as a whole
 * @param methods where the covered methods of other files are declared
 */
record Claims(Set<String> files, Set<Site> methods) {
  static final Claims NONE = new Claims(Set.of(), Set.of());

  Claims {
    files = Set.copyOf(files);
    methods = Set.copyOf(methods);
  }

  /** Splits these claims by the modules that own the files. */
  Map<ApplicationModule, Claims> byModule(Modules modules) {
    Map<ApplicationModule, Set<String>> ownFiles =
        files.stream().collect(Collectors.groupingBy(modules::owning, Collectors.toSet()));
    Map<ApplicationModule, Set<Site>> ownMethods =
        methods.stream()
            .collect(
                Collectors.groupingBy(site -> modules.owning(site.file()), Collectors.toSet()));
    return Stream.concat(ownFiles.keySet().stream(), ownMethods.keySet().stream())
        .distinct()
        .collect(
            Collectors.toMap(
                module -> module,
                module ->
                    new Claims(
                        ownFiles.getOrDefault(module, Set.of()),
                        ownMethods.getOrDefault(module, Set.of()))));
  }

  static Claims union(List<Claims> all) {
    return new Claims(
        all.stream().flatMap(each -> each.files.stream()).collect(Collectors.toSet()),
        all.stream().flatMap(each -> each.methods.stream()).collect(Collectors.toSet()));
  }
}
