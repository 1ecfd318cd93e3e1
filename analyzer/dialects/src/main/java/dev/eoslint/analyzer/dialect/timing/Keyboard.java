package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What people type: {@code System.in}, and the readers that code makes of it. */
final class Keyboard {

  private static final String SYSTEM = "java.lang.System";
  private static final String STANDARD_INPUT = "java.lang.System.in";
  private static final String CONSOLE = "java.io.Console";
  private static final String TYPED = "typed by people";

  private static final Set<String> READERS =
      Set.of("java.util.Scanner", "java.io.InputStreamReader", "java.io.BufferedReader");

  private Keyboard() {}

  static boolean knowsType(String qualifiedName) {
    return READERS.contains(qualifiedName) || qualifiedName.equals(CONSOLE);
  }

  /** Returns the value of {@code System.in}. */
  static Optional<AbstractValue> constant(String typeName, String field) {
    return typeName.equals(SYSTEM) && field.equals("in")
        ? Optional.of(AbstractValue.ofType(JavaType.library(STANDARD_INPUT)))
        : Optional.empty();
  }

  /** Returns a reader of what people type, if the call makes one. */
  static Optional<AbstractValue> create(Invocation invocation) {
    if (invocation.calls(SYSTEM, "console")) {
      return Optional.of(AbstractValue.ofType(JavaType.library(CONSOLE)));
    }
    boolean typed =
        invocation.method().equals("<init>")
            && READERS.contains(invocation.typeName())
            && isTyped(invocation.argumentOrOpaque(0), invocation);
    return typed
        ? Optional.of(
            invocation.newObject(
                invocation.typeName(),
                Map.of(TYPED, AbstractValue.known("true", invocation.site()))))
        : Optional.empty();
  }

  /** Returns whether the call waits until the user enters input. */
  static boolean isRead(Invocation invocation) {
    return LibraryName.INPUT_READING_METHOD.matches(invocation.method())
        && invocation.receiver().filter(from -> isTyped(from, invocation)).isPresent();
  }

  /** Returns the class and the method for people. */
  static String nameOf(Invocation invocation) {
    String type = invocation.type().map(JavaType::simpleName).orElse("");
    return (type.equals("in") ? "System.in" : type) + "." + invocation.method();
  }

  private static boolean isTyped(AbstractValue value, Invocation invocation) {
    return value
            .typeIfOpaque()
            .filter(type -> type.is(STANDARD_INPUT) || type.is(CONSOLE))
            .isPresent()
        || invocation.state().attribute(value, TYPED).isPresent();
  }
}
