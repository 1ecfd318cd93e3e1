package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The calls that read a YAML or JSON file. Mappers come from builders and chains of options, so a
 * call is known by its name and its arguments.
 *
 * <p>Sources: {@code ObjectMapper} and {@code JsonNode} of Jackson, {@code Yaml} of SnakeYAML, and
 * {@code Gson}.
 */
final class MapperSemantics implements LibrarySemantics {
  private static final String YAML = "org.yaml.snakeyaml.Yaml";
  private static final String YAML_ROOT = "org.yaml.snakeyaml.constructor.Constructor";
  private static final String TREE = "com.fasterxml.jackson.databind.JsonNode";

  /** Attribute of a {@code Yaml} and its constructor: the name of the class that it loads. */
  private static final String ROOT = "root class";

  /** Attribute of a {@code JsonNode}: its position in {@link #nodes}. */
  private static final String NODE = "node of a document";

  private static final Set<String> READING = Set.of("readValue", "loadAs", "fromJson");
  private static final Set<String> CONVERTING = Set.of("convertValue", "treeToValue");
  private static final Set<String> DESCENDING = Set.of("get", "path", "required");
  private static final Set<String> UNWRAPPING =
      Set.of("asText", "textValue", "asBoolean", "booleanValue", "asInt", "intValue");

  private final BoundFiles files;
  private final List<DataNode> nodes = new ArrayList<>();

  MapperSemantics(BoundFiles files) {
    this.files = files;
  }

  @Override
  public boolean concerns(String type, String method) {
    return knowsType(type)
        || type.equals(TREE)
        || READING.contains(method)
        || CONVERTING.contains(method)
        || method.equals("readTree");
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(YAML) || qualifiedName.equals(YAML_ROOT);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    AbstractValue first = call.argumentOrOpaque(0);
    if (call.creates(YAML_ROOT)) {
      return Optional.of(call.newObject(YAML_ROOT, Map.of(ROOT, first)));
    } else if (call.creates(YAML)) {
      return call.state()
          .attribute(first, ROOT)
          .map(root -> call.newObject(YAML, Map.of(ROOT, root)));
    } else if (call.isOn(TREE)) {
      return call.receiver()
          .flatMap(tree -> nodeOf(tree, call))
          .flatMap(node -> onTree(node, call));
    } else if (CONVERTING.contains(call.method())) {
      return nodeOf(first, call)
          .flatMap(
              node -> typeOf(call.argumentOrOpaque(1), call).map(type -> bind(type, node, call)));
    } else if (!first.sources().isEmpty() || call.engine().isWatched(call.state(), call.frame())) {
      // What is parsed with records in hand is data.
      return Optional.empty();
    } else if (call.method().equals("readTree")) {
      return files.openedBy(first, call).map(root -> tree(root, call));
    } else if (call.calls(YAML, "load")) {
      return call.receiverAttribute(ROOT)
          .map(root -> typeOf(root, call))
          .orElseGet(() -> Optional.of(ObjectBinder.ANY))
          .flatMap(type -> read(type, call));
    }
    return READING.contains(call.method())
        ? typeOf(call.argumentOrOpaque(1), call).flatMap(type -> read(type, call))
        : Optional.empty();
  }

  private Optional<AbstractValue> read(JavaType type, Invocation call) {
    return files
        .openedBy(call.argumentOrOpaque(0), call)
        .or(() -> type.symbol().flatMap(files::onlyOneFor))
        .map(root -> bind(type, root, call));
  }

  private static AbstractValue bind(JavaType type, DataNode node, Invocation call) {
    return new ObjectBinder(Execution.of(call), call.site()).value(type, node);
  }

  /** Returns the type that a class literal or a {@code new TypeReference<T>() {}} stands for. */
  private static Optional<JavaType> typeOf(AbstractValue token, Invocation call) {
    return token
        .text()
        .map(call.frame().type()::named)
        .or(() ->
            call.state().objects(token, Instance.class).stream()
                .flatMap(reference -> reference.type().superTypes().stream())
                .flatMap(parent -> parent.arguments().stream())
                .findFirst());
  }

  private Optional<AbstractValue> onTree(DataNode node, Invocation call) {
    if (DESCENDING.contains(call.method())) {
      return call.argumentOrOpaque(0)
          .text()
          .map(node.members()::get)
          .filter(member -> !member.isConditional())
          .map(member -> tree(member, call));
    }
    return node.leaf()
        .filter(
            value -> UNWRAPPING.contains(call.method()) && value instanceof AbstractValue.Scalar);
  }

  private AbstractValue tree(DataNode node, Invocation call) {
    nodes.add(node);
    return call.newObject(
        TREE, Map.of(NODE, AbstractValue.known(Integer.toString(nodes.size() - 1), call.site())));
  }

  private Optional<DataNode> nodeOf(AbstractValue tree, Invocation call) {
    return call.state()
        .attribute(tree, NODE)
        .flatMap(AbstractValue::text)
        .map(Integer::valueOf)
        .map(nodes::get);
  }
}
