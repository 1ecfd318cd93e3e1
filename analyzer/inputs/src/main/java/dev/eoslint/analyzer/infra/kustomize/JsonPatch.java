package dev.eoslint.analyzer.infra.kustomize;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Applies the operations of a JSON patch (RFC 6902) that add, replace or remove. */
final class JsonPatch {
  private static final String END = "-";
  private static final Pattern POSITION = Pattern.compile("-|\\d{1,6}");
  private static final Set<String> CHANGES = Set.of("add", "replace", "remove");

  private JsonPatch() {}

  /** Returns false for another kind of change, and for a path to an item that is not there. */
  static boolean apply(Node operation, Node manifest) {
    String kind = operation.text("op");
    List<String> path =
        Stream.of(operation.text("path").split("/"))
            .skip(1)
            .map(name -> name.replace("~1", "/").replace("~0", "~"))
            .toList();
    return kind.equals("test")
        || (CHANGES.contains(kind) && !path.isEmpty() && applyAt(path, operation, manifest));
  }

  private static boolean applyAt(List<String> path, Node operation, Node node) {
    List<String> names = path.stream().takeWhile(POSITION.asMatchPredicate().negate()).toList();
    String key = String.join(".", names);
    boolean removes = operation.text("op").equals("remove");
    if (names.size() == path.size()) {
      node.remove(key);
      if (!removes) {
        node.merge(operation.moved("value", key));
      }
      return true;
    }
    List<Node> items = node.list(key);
    String position = path.get(names.size());
    int index = position.equals(END) ? items.size() : Integer.parseInt(position);
    List<String> rest = path.subList(names.size() + 1, path.size());
    boolean inserts = rest.isEmpty() && operation.text("op").equals("add");
    if (index >= items.size() + (inserts ? 1 : 0)) {
      return false;
    } else if (!rest.isEmpty()) {
      return applyAt(rest, operation, items.get(index));
    }
    if (!inserts) {
      items.remove(index);
    }
    if (!removes) {
      items.add(index, operation.moved("value", ""));
    }
    return true;
  }
}
