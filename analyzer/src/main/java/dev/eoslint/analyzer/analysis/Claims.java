package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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

  static Claims union(List<Claims> all) {
    return new Claims(
        all.stream().flatMap(each -> each.files.stream()).collect(Collectors.toSet()),
        all.stream().flatMap(each -> each.methods.stream()).collect(Collectors.toSet()));
  }
}
