package dev.eoslint.analyzer.engine.spi;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the models that override a hook. There are dozens of models, and the interpreter fires
 * some hooks at nearly every call, although most models leave them empty.
 */
final class Implementers {
  private static final ClassValue<Set<String>> OVERRIDDEN =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
          Set<String> names = new HashSet<>();
          if (type != LibrarySemantics.class && LibrarySemantics.class.isAssignableFrom(type)) {
            for (Method method : type.getDeclaredMethods()) {
              names.add(method.getName());
            }
            Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(parent -> names.addAll(get(parent)));
          }
          return names;
        }
      };

  private static final List<String> HOOKS =
      Stream.of(LibrarySemantics.class.getDeclaredMethods()).map(Method::getName).toList();

  private Implementers() {}

  /** Takes the name of a method of {@link LibrarySemantics} whose default does nothing. */
  static List<LibrarySemantics> of(String hook, List<LibrarySemantics> models) {
    if (!HOOKS.contains(hook)) {
      throw new IllegalArgumentException("There is no hook " + hook + ".");
    }
    return models.stream()
        .filter(model -> OVERRIDDEN.get(model.getClass()).contains(hook))
        .toList();
  }
}
