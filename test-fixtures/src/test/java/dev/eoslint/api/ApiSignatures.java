package dev.eoslint.api;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.eoslint.analyzer.model.Internal;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes the public Java API as lines of text, each a fact that callers can rely on. */
final class ApiSignatures {

  private static final String[] PACKAGES = {
    "dev.eoslint.analyzer.kafka",
    "dev.eoslint.analyzer.lint",
    "dev.eoslint.analyzer.model",
    "dev.eoslint.analyzer.model.guarantee",
    "dev.eoslint.analyzer.rule",
    "dev.eoslint.reports"
  };
  private static final Pattern OWN_TYPE = Pattern.compile("dev\\.eoslint\\.[\\w.$]*\\w");

  private ApiSignatures() {}

  /** Returns the facts about every API type, and about every type that their signatures expose. */
  static Map<String, List<String>> ofAll() throws ClassNotFoundException {
    Deque<String> pending = new ArrayDeque<>(List.of("dev.eoslint.rules.BuiltInRules"));
    new ClassFileImporter()
        .importPackages(PACKAGES).stream()
            .filter(type -> List.of(PACKAGES).contains(type.getPackageName()))
            .forEach(type -> pending.add(type.getName()));
    Map<String, List<String>> api = new TreeMap<>();
    while (!pending.isEmpty()) {
      Class<?> type = Class.forName(pending.pop());
      if (isPublic(type) && !api.containsKey(type.getName())) {
        List<String> facts = of(type);
        api.put(type.getName(), facts);
        OWN_TYPE
            .matcher(String.join(" ", facts))
            .results()
            .forEach(name -> pending.add(name.group()));
        Stream.of(type.getDeclaredClasses()).forEach(nested -> pending.add(nested.getName()));
        if (type.isSealed()) {
          Stream.of(type.getPermittedSubclasses()).forEach(kind -> pending.add(kind.getName()));
        }
      }
    }
    return api;
  }

  static List<String> of(Class<?> type) {
    List<String> facts = new ArrayList<>();
    facts.add(
        Modifier.toString(type.getModifiers()) + (type.isSealed() ? " sealed" : "") + " type");
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .filter(parent -> !parent.equals(Object.class))
        .forEach(parent -> facts.add("extends " + parent.getTypeName()));
    if (Modifier.isAbstract(type.getModifiers()) && !type.isSealed()) {
      // One more abstract method breaks every implementation.
      facts.add(
          "requires "
              + Stream.of(type.getMethods())
                  .filter(
                      method ->
                          Modifier.isAbstract(method.getModifiers())
                              && method.getDefaultValue() == null)
                  .map(Method::getName)
                  .sorted()
                  .toList());
    }
    visible(type.getDeclaredFields()).map(Field::toGenericString).sorted().forEach(facts::add);
    visible(type.getDeclaredConstructors())
        .filter(constructor -> !takesInternalComponent(constructor))
        .map(Constructor::toGenericString)
        .sorted()
        .forEach(facts::add);
    visible(type.getDeclaredMethods())
        .map(Method::toGenericString)
        .filter(method -> !overridesObject(method))
        .sorted()
        .forEach(facts::add);
    return facts.stream()
        .map(
            fact ->
                fact.replace(" " + type.getName() + ".", " ")
                    .replaceAll("java\\.(lang|util)\\.(?=[A-Z])", ""))
        .toList();
  }

  private static <M extends Member & AnnotatedElement> Stream<M> visible(M[] members) {
    return Stream.of(members)
        .filter(
            member ->
                !member.isSynthetic()
                    && !isInternal(member)
                    && (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0);
  }

  private static boolean isInternal(AnnotatedElement element) {
    return element.isAnnotationPresent(Internal.class);
  }

  private static boolean takesInternalComponent(Constructor<?> constructor) {
    RecordComponent[] components = constructor.getDeclaringClass().getRecordComponents();
    return components != null
        && Stream.of(components).anyMatch(ApiSignatures::isInternal)
        && Stream.of(components)
            .map(RecordComponent::getType)
            .toList()
            .equals(List.of(constructor.getParameterTypes()));
  }

  private static boolean overridesObject(String method) {
    return Stream.of(".toString()", ".hashCode()", ".equals(java.lang.Object)")
        .anyMatch(method::endsWith);
  }

  private static boolean isPublic(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return Modifier.isPublic(type.getModifiers())
        && !type.isSynthetic()
        && !isInternal(type)
        && (outer == null || isPublic(outer));
  }
}
