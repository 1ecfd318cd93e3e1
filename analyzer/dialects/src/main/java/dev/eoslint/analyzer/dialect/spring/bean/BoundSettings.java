package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ConfigMap.Entry;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Classes and records whose objects Spring Boot or Micronaut fills from the properties of the
 * application.
 *
 * <p>Source: <i>Type-safe Configuration Properties</i> in the reference of Spring Boot.
 */
public record BoundSettings(SpringBeans beans, Configurations configurations) {

  private static final String ANNOTATION =
      "org.springframework.boot.context.properties.ConfigurationProperties";

  private static final String DEFAULT_VALUE =
      "org.springframework.boot.context.properties.bind.DefaultValue";

  private static final String OF_MICRONAUT =
      "io.micronaut.context.annotation.ConfigurationProperties";

  /** Classes inside of classes beyond these are not filled. */
  private static final int DEEPEST = 4;

  private static final Set<String> WITH_PREFIX = Set.of("ConfigurationProperties", "EachProperty");
  private static final Set<String> MAPS = Set.of("java.util.Map", "java.util.Properties");

  /** Returns whether Spring Boot fills the objects of {@code type}. */
  public boolean contains(TypeSymbol type) {
    return prefix(type).isPresent();
  }

  /** Writes what the properties say into {@code object}, one of {@code type}. */
  public void fill(AbstractValue object, TypeSymbol type, State state) {
    prefix(type)
        .ifPresent(
            prefix -> new Filling(configurations.springEnvironment(), state).fill(object, prefix));
  }

  /**
   * Returns {@code bean}, which {@code maker} has returned, with what the method's prefix binds.
   */
  AbstractValue bound(AbstractValue bean, MethodSymbol maker, State state) {
    Annotations.find(maker.declaration().annotations(), ANNOTATION, maker.owner())
        .flatMap(annotation -> prefixOf(annotation, maker.owner()))
        .ifPresent(
            prefix -> new Filling(configurations.springEnvironment(), state).fill(bean, prefix));
    return bean;
  }

  private static Optional<String> prefixOf(Annotation annotation, TypeSymbol scope) {
    return annotation
        .member("prefix")
        .or(() -> annotation.member("value"))
        .flatMap(prefix -> new AnnotationValue(prefix, scope).text());
  }

  private Optional<String> prefix(TypeSymbol type) {
    return Annotations.find(type.declaration().annotations(), ANNOTATION, type)
        .or(() -> beans.annotationOfMaker(type, ANNOTATION))
        .flatMap(annotation -> prefixOf(annotation, type))
        .or(() -> micronautPrefix(type));
  }

  /** Micronaut puts the prefix of an enclosing class before that of a nested one. */
  private static Optional<String> micronautPrefix(TypeSymbol type) {
    Optional<String> own =
        Annotations.find(type.declaration().annotations(), OF_MICRONAUT, type)
            .filter(any -> Filling.holdsSettings(type))
            .flatMap(annotation -> AnnotationValue.of(annotation, "value", type))
            .flatMap(AnnotationValue::text);
    Optional<TypeSymbol> outer =
        type.outer()
            .filter(around ->
                around.declaration().annotations().stream()
                    .anyMatch(annotation -> WITH_PREFIX.contains(annotation.simpleName())));
    return outer.isEmpty()
        ? own
        : outer
            .flatMap(BoundSettings::micronautPrefix)
            .flatMap(first -> own.map(rest -> first + "." + rest));
  }

  /** One object that is filled, with the objects inside of it. */
  private record Filling(SpringEnvironment environment, State state) {

    void fill(AbstractValue object, String prefix) {
      fill(object, prefix, DEEPEST);
      for (int id : object.references()) {
        state
            .object(id, ConfigMap.class)
            .ifPresent(own -> state.update(id, own.withAll(map(prefix))));
      }
    }

    private void fill(AbstractValue object, String prefix, int depth) {
      for (int id : object.references()) {
        state
            .object(new AbstractValue.Reference(id), Instance.class)
            .ifPresent(instance -> state.update(id, filled(instance, prefix, depth)));
      }
    }

    private Instance filled(Instance instance, String prefix, int depth) {
      Map<String, AbstractValue> fields = new LinkedHashMap<>(instance.fields());
      for (TypeSymbol declaring : instance.type().lineage()) {
        for (Variable field : declaring.declaration().fields()) {
          if (!field.isStatic()) {
            String name = prefix + "." + field.name();
            AbstractValue before =
                asDefault(
                    name,
                    annotatedDefault(field, declaring)
                        .orElseGet(
                            () -> fields.getOrDefault(field.name(), AbstractValue.opaque())));
            JavaType type = declaring.resolve(field.type());
            fields.put(
                field.name(),
                hasOwnDefaults(type, declaring)
                    ? AbstractValue.ofType(type)
                    : value(type, name, before, depth));
          }
        }
      }
      return new Instance(instance.type(), fields, instance.creation());
    }

    /** What a class sets on its own {@code KafkaProperties} before the binding is not followed. */
    private static boolean hasOwnDefaults(JavaType type, TypeSymbol declaring) {
      return SpringTypes.isBootProperties(type.name())
          && CalledNames.in(declaring.declaration()).stream()
              .anyMatch(name -> name.startsWith("set") || name.startsWith("put"));
    }

    private static Optional<AbstractValue> annotatedDefault(Variable field, TypeSymbol declaring) {
      Stream<Variable> parameters =
          declaring.declaration().methods().stream()
              .filter(method -> method.isConstructor())
              .flatMap(constructor -> constructor.parameters().stream())
              .filter(parameter -> parameter.name().equals(field.name()));
      return Stream.concat(Stream.of(field), parameters)
          .flatMap(each -> Annotations.find(each.annotations(), DEFAULT_VALUE, declaring).stream())
          .findFirst()
          .flatMap(annotation ->
              AnnotationValue.of(annotation, "value", declaring)
                  .flatMap(AnnotationValue::text)
                  .map(text -> AbstractValue.known(text, annotation.site())));
    }

    /** A property from outside the sources can replace the text that the code gives a field. */
    private static AbstractValue asDefault(String name, AbstractValue initial) {
      String property = Words.dividedBy('-', name);
      return initial.asValue() instanceof Value.Known known
          ? AbstractValue.of(new Value.External(property, Optional.of(known), known.origins()))
          : initial;
    }

    private AbstractValue value(JavaType type, String name, AbstractValue before, int depth) {
      if (type.arrayDepth() > 0) {
        return AbstractValue.ofType(type);
      } else if (SpringTypes.isBootProperties(type.name())) {
        return state.reference(SpringTypes.boundProperties(type, name));
      } else if (LibraryName.PLAIN_PROPERTY_TYPE.matches(type.name())) {
        return scalar(name, before);
      } else if (MAPS.contains(type.name())) {
        return state.reference(
            type.arguments().stream()
                .skip(1)
                .filter(values -> depth > 0 && isSection(values))
                .findFirst()
                .map(values -> sections(values, name, depth))
                .orElseGet(() -> map(name)));
      } else if (isListOfStrings(type) && isListed(name)) {
        return strings(type, name);
      } else if (depth > 0 && type.symbol().filter(Filling::holdsSettings).isPresent()) {
        return nested(type.symbol().get(), name, before, depth);
      }
      return isWritten(name) ? AbstractValue.ofType(type) : before;
    }

    private static boolean isListOfStrings(JavaType type) {
      return (type.is("java.util.List") || type.is("java.util.Set"))
          && type.elementType().filter(element -> element.is("java.lang.String")).isPresent();
    }

    private boolean isListed(String name) {
      return isWritten(name)
          || environment.views().stream().anyMatch(view -> !view.under(name).isEmpty());
    }

    /** Returns the items of a list, which are known if all profiles have the same constants. */
    private AbstractValue strings(JavaType type, String name) {
      List<List<Value>> lists =
          environment.views().stream().map(view -> items(view, name)).distinct().toList();
      List<Value> items = lists.getFirst();
      if (lists.size() > 1
          || !environment.complete()
          || items.stream().anyMatch(item -> item.text().isEmpty())) {
        return AbstractValue.ofType(type);
      }
      return state.reference(
          new Sequence(
              items.stream().map(AbstractValue::of).toList(),
              true,
              type.elementType(),
              type.is("java.util.List") ? Sequence.Shape.LIST : Sequence.Shape.LOOSE));
    }

    /**
     * Returns the items in one profile. Those of several sources are unknown, as one source wins.
     */
    private static List<Value> items(SpringProperties view, String name) {
      List<SpringProperty> indexed = view.under(name);
      Optional<SpringProperty> joined = view.find(name);
      if (joined.isPresent() && indexed.isEmpty() && joined.get().value().text().isPresent()) {
        return SpringNames.itemsOf(joined.get().value().text().get()).stream()
            .map(item -> Value.known(item, joined.get().site()))
            .toList();
      }
      boolean ofOneSource =
          joined.isEmpty()
              && indexed.stream().map(each -> each.site().file()).distinct().count() == 1
              && IntStream.range(0, indexed.size())
                  .allMatch(index -> indexed.get(index).key().equals("[" + index + "]"));
      return ofOneSource
          ? indexed.stream().map(SpringProperty::value).toList()
          : List.of(Value.unknown());
    }

    /** What the code gives a field stays where no file has a property for it. */
    private AbstractValue scalar(String name, AbstractValue before) {
      List<Optional<SpringProperty>> found =
          environment.views().stream().map(view -> view.find(name)).toList();
      Optional<SpringProperty> first = found.stream().flatMap(Optional::stream).findFirst();
      if (first.isEmpty()) {
        return environment.complete() || before.asValue() instanceof Value.External
            ? before
            : AbstractValue.opaque();
      }
      // As with @Value, InjectedProfiles traces the alternatives back to their profiles.
      Value unset =
          before instanceof AbstractValue.Scalar
              ? before.asValue()
              : new Value.External(name, Optional.empty(), List.of(first.get().site()));
      return AbstractValue.of(
          Value.oneOf(
              found.stream().map(each -> each.map(SpringProperty::value).orElse(unset)).toList()));
    }

    private static boolean isSection(JavaType type) {
      return SpringTypes.isBootProperties(type.name())
          || MAPS.contains(type.name())
          || type.symbol().filter(Filling::holdsSettings).isPresent();
    }

    /** Returns a map with one object for each name, such as the settings of each cluster. */
    private ConfigMap sections(JavaType values, String name, int depth) {
      ConfigMap flat = map(name);
      ConfigMap sections = ConfigMap.empty();
      for (Map.Entry<String, Entry> each : flat.entries().entrySet()) {
        String key = each.getKey().split("\\.", 2)[0];
        if (!sections.entries().containsKey(key)) {
          sections =
              sections.with(
                  key,
                  value(values, name + "." + key, AbstractValue.opaque(), depth - 1),
                  each.getValue().site());
        }
      }
      // A name in brackets can have dots, so a lookup that finds nothing proves nothing.
      return sections.incomplete();
    }

    /** Entries that not every profile has are left open. */
    private ConfigMap map(String name) {
      List<SpringProperties> views = environment.views();
      List<ConfigMap> maps = views.stream().map(view -> entries(view, name)).toList();
      ConfigMap map = ConfigMap.empty();
      for (ConfigMap each : maps) {
        for (Map.Entry<String, Entry> written : each.entries().entrySet()) {
          Entry entry = written.getValue();
          boolean same =
              maps.stream().allMatch(other -> entry.equals(other.entries().get(written.getKey())));
          if (!map.entries().containsKey(written.getKey())) {
            map =
                map.with(
                    written.getKey(),
                    new Entry(entry.value(), entry.site(), entry.spelling(), !same));
          }
        }
      }
      return environment.complete() ? map : map.overwritten();
    }

    private static ConfigMap entries(SpringProperties view, String name) {
      ConfigMap map = ConfigMap.empty();
      for (SpringProperty property : view.under(name)) {
        map =
            map.with(
                property.key(),
                new Entry(
                    AbstractValue.of(property.value()), property.site(), property.key(), false));
      }
      return map;
    }

    private AbstractValue nested(TypeSymbol type, String name, AbstractValue before, int depth) {
      AbstractValue object =
          state.object(before, Instance.class).isPresent()
              ? before
              : state.reference(new Instance(type, Map.of(), Optional.empty()));
      fill(object, name, depth - 1);
      return object;
    }

    private static boolean holdsSettings(TypeSymbol type) {
      TypeDeclaration.Kind kind = type.declaration().kind();
      return kind == TypeDeclaration.Kind.CLASS || kind == TypeDeclaration.Kind.RECORD;
    }

    private boolean isWritten(String name) {
      return environment.views().stream().anyMatch(view -> view.find(name).isPresent());
    }
  }
}
