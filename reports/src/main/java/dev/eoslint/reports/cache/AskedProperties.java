package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.path.RunInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Picks from the properties of a build those that a run has asked for. */
record AskedProperties(List<BuildProperties> sources) {

  /** Hashes the name of a property: what looks like one in a resource can be part of a password. */
  static RunInput storable(RunInput input) {
    return input.kind() == RunInput.Kind.BUILD_PROPERTY
        ? new RunInput(input.kind(), input.path(), List.of(Digest.of(input.arguments().get(0))))
        : input;
  }

  /** Returns what each source has for the {@link #storable} inputs of a run. */
  List<Map<String, String>> valuesFor(List<RunInput> inputs) {
    Set<String> hashes =
        inputs.stream()
            .filter(input -> input.kind() == RunInput.Kind.BUILD_PROPERTY)
            .flatMap(input -> input.arguments().stream())
            .collect(Collectors.toSet());
    Set<String> names =
        sources.stream()
            .flatMap(source -> source.values().keySet().stream())
            .distinct()
            .filter(name -> hashes.contains(Digest.of(name)))
            .collect(Collectors.toSet());
    List<Map<String, String>> values = new ArrayList<>();
    for (BuildProperties source : sources) {
      Map<String, String> asked = new HashMap<>(source.values());
      asked.keySet().retainAll(names);
      values.add(asked);
    }
    return values;
  }
}
