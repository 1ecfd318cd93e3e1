package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.map;
import static dev.eoslint.differential.environments.Documents.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One folder of Kustomize: a base, an overlay or a component. */
final class Kustomization {
  private final String folder;
  private final Map<String, Object> fields;
  private final Map<String, List<Object>> lists = new LinkedHashMap<>();
  private final Map<String, String> files = new TreeMap<>();

  Kustomization(String folder, String kind) {
    this.folder = folder;
    String version = kind.equals("Component") ? "v1alpha1" : "v1beta1";
    fields = map("apiVersion", "kustomize.config.k8s.io/" + version, "kind", kind);
  }

  void set(String field, String value) {
    fields.put(field, value);
  }

  void add(String list, Object entry) {
    lists.computeIfAbsent(list, _ -> new ArrayList<>()).add(entry);
  }

  /** Adds a file to the folder, and returns the name by which to refer to it. */
  String file(String name, String text) {
    files.put(folder + "/" + name, text);
    return name;
  }

  Map<String, String> files() {
    Map<String, String> all = new TreeMap<>(files);
    all.put(folder + "/kustomization.yaml", yaml(fields) + yaml(lists));
    return all;
  }
}
