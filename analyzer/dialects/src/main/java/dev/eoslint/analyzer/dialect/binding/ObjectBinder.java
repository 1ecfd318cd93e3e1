package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes objects and maps of a document. Constructors and setters run, since they may complete a
 * value, as {@code this.id = id + hostName()} does.
 *
 * @param site where the objects are made
 */
record ObjectBinder(Execution at, Site site) {
  private static final Set<String> NAMING = Set.of("JsonProperty", "JsonAlias", "SerializedName");
  private static final Set<String> MAPS =
      Set.of("Map", "HashMap", "LinkedHashMap", "TreeMap", "ImmutableMap", "Properties", "Object");

  /** The type of what a map without type arguments holds. */
  static final JavaType ANY = JavaType.library("java.lang.Object");

  /** Returns what {@code node} becomes in a variable of {@code type}. */
  AbstractValue value(JavaType type, DataNode node) {
    return node.isConditional() ? AbstractValue.ofType(type) : content(type, node);
  }

  private AbstractValue content(JavaType type, DataNode node) {
    Optional<AbstractValue> leaf = node.leaf();
    if (leaf.isPresent()) {
      return isPlain(type) || leaf.get() instanceof AbstractValue.Null
          ? leaf.get()
          : AbstractValue.ofType(type);
    } else if (type.symbol().isEmpty() && MAPS.contains(type.simpleName())) {
      return map(type.arguments().size() == 2 ? type.arguments().get(1) : ANY, node);
    }
    return type.symbol()
        .filter(own -> own.isConcreteClass() || isRecord(own))
        .filter(own ->
            own.declaration().annotations().stream()
                .noneMatch(each -> each.simpleName().equals("JsonDeserialize")))
        .map(own -> object(own, node))
        .orElseGet(() -> AbstractValue.ofType(type));
  }

  private static boolean isPlain(JavaType type) {
    return type.arrayDepth() == 0
        && (type.is(ANY.name()) || LibraryName.PLAIN_PROPERTY_TYPE.matches(type.name()));
  }

  private static boolean isRecord(TypeSymbol type) {
    return type.declaration().kind() == TypeDeclaration.Kind.RECORD;
  }

  private AbstractValue map(JavaType values, DataNode node) {
    ConfigMap map = ConfigMap.empty();
    for (Map.Entry<String, DataNode> member : node.members().entrySet()) {
      map =
          map.with(
              member.getKey(),
              new ConfigMap.Entry(
                  content(values, member.getValue()),
                  member.getValue().site(),
                  member.getKey(),
                  member.getValue().isConditional()));
    }
    return at.state().reference(map);
  }

  private AbstractValue object(TypeSymbol type, DataNode node) {
    Map<String, AbstractValue> initial = new LinkedHashMap<>();
    fieldsOf(type)
        .forEach(field -> initial.putIfAbsent(field.declaration().name(), initial(field)));
    AbstractValue self = at.state().reference(new Instance(type, initial, Optional.of(site)));
    Optional<MethodSymbol> creator = creatorOf(type);
    List<Variable> parameters =
        creator.map(each -> each.declaration().parameters()).orElseGet(List::of);
    List<DataNode> taken = new ArrayList<>();
    List<AbstractValue> arguments = new ArrayList<>();
    for (Variable parameter : parameters) {
      JavaType wanted = type.resolve(parameter.type());
      List<String> names = new ArrayList<>(namesIn(parameter.annotations(), type).toList());
      names.addAll(
          type.field(parameter.name())
              .map(ObjectBinder::namesOf)
              .orElseGet(() -> List.of(parameter.name())));
      Optional<DataNode> member = node.member(names);
      member.ifPresent(taken::add);
      arguments.add(member.map(found -> value(wanted, found)).orElseGet(() -> unset(wanted)));
    }
    creator.ifPresent(constructor -> invoke(constructor, self, arguments));
    fieldsOf(type)
        .forEach(field ->
            node.member(namesOf(field))
                .filter(member -> !taken.contains(member))
                .ifPresent(member -> set(self, field, value(field.type(), member))));
    return self;
  }

  /** An annotated constructor comes first, and then the one with the fewest parameters. */
  private static Optional<MethodSymbol> creatorOf(TypeSymbol type) {
    int components = type.declaration().recordComponents().size();
    return type.declaredMethods(Method::isConstructor)
        .filter(each -> !isRecord(type) || each.declaration().parameters().size() == components)
        .min(
            Comparator.comparing(
                    (MethodSymbol each) -> !each.declaration().hasAnnotation("JsonCreator"))
                .thenComparing(each -> each.declaration().parameters().size()));
  }

  private AbstractValue initial(FieldSymbol field) {
    return field
        .declaration()
        .initialiser()
        .map(code -> at.engine().evaluate(code, field.owner(), at.state(), at.frame()))
        .orElseGet(() -> unset(field.type()));
  }

  private AbstractValue unset(JavaType type) {
    if (type.is("boolean")) {
      return AbstractValue.known("false", site);
    }
    return type.name().contains(".") ? new AbstractValue.Null() : AbstractValue.ofType(type);
  }

  private void set(AbstractValue self, FieldSymbol field, AbstractValue value) {
    String name = field.declaration().name();
    Optional<MethodSymbol> setter =
        accessors(field, "set")
            .filter(each -> each.declaration().parameters().size() == 1)
            .findFirst();
    if (setter.isPresent()) {
      invoke(setter.get(), self, List.of(value));
      return;
    }
    for (int id : self.references()) {
      at.state()
          .object(id, Instance.class)
          .ifPresent(object -> at.state().update(id, object.with(name, value)));
    }
  }

  private void invoke(MethodSymbol method, AbstractValue self, List<AbstractValue> arguments) {
    at.engine().invoke(method, self, arguments, at.state(), at.frame(), site);
  }

  static Stream<FieldSymbol> fieldsOf(TypeSymbol type) {
    return type.lineage().stream().flatMap(each -> FieldChanges.instanceFields(each).stream());
  }

  /** Returns the keys that can fill {@code field}: those of annotations, and then its name. */
  static List<String> namesOf(FieldSymbol field) {
    List<Annotation> annotations = new ArrayList<>(field.declaration().annotations());
    Stream.of("get", "is", "set")
        .flatMap(prefix -> accessors(field, prefix))
        .forEach(accessor -> annotations.addAll(accessor.declaration().annotations()));
    return Stream.concat(namesIn(annotations, field.owner()), Stream.of(field.declaration().name()))
        .toList();
  }

  private static Stream<MethodSymbol> accessors(FieldSymbol field, String prefix) {
    return field
        .owner()
        .declaredMethods(
            method -> method.name().equalsIgnoreCase(prefix + field.declaration().name()));
  }

  private static Stream<String> namesIn(List<Annotation> annotations, TypeSymbol scope) {
    return annotations.stream()
        .filter(annotation -> NAMING.contains(annotation.simpleName()))
        .flatMap(annotation -> AnnotationValue.in(annotation, scope, "value"))
        .flatMap(value -> value.text().stream());
  }
}
