package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says which methods that are not in the sources do no work outside the process.
 *
 * @param queries the tables that tell which calls only read another system; empty if a read counts
 *     as work
 */
record IdleLibraryCalls(HarmlessLibraries libraries, Optional<Catalogue> queries) {
  private static final String METHOD = "java.lang.reflect.Method";

  /** An abort discards what these have sent. */
  private static final Set<String> SENDERS =
      Set.of(
          "org.springframework.kafka.core.KafkaTemplate",
          "org.springframework.kafka.core.KafkaOperations");

  /** The methods that every object has, with their results. */
  private static final Map<String, String> OF_OBJECTS =
      Map.of(
          "toString", "java.lang.String",
          "equals", "boolean",
          "hashCode", "int",
          "getClass", "java.lang.Class");

  /** The methods by which harmless libraries hand out an object that can do work. */
  private static final Map<String, String> EXITS =
      Map.of(
          "toFile", "java.io.File",
          "toURL", "java.net.URL",
          "getMethod", METHOD,
          "getMethods", METHOD,
          "getDeclaredMethod", METHOD,
          "getDeclaredMethods", METHOD);

  /** Returns whether every object has a method of this name, which only describes it. */
  static boolean isOfAnyObject(String name) {
    return OF_OBJECTS.containsKey(name);
  }

  /** Returns whether the methods of this name that {@code type} has or inherits are idle. */
  boolean isIdle(JavaType type, String name) {
    return isQuery(type, name) || isSend(type, name) || computes(type, name);
  }

  private boolean isSend(JavaType type, String name) {
    return queries.isPresent() && SENDERS.contains(type.name()) && name.startsWith("send");
  }

  boolean isQuery(JavaType type, String name) {
    return queries.filter(tables -> QueryMethods.includes(type, name, tables)).isPresent();
  }

  /** Returns whether such a method hands out no client, except for one that it was given. */
  boolean handsOutOnlyData(JavaType type, String name) {
    return computes(type, name)
        || isSend(type, name)
        || queries.filter(tables -> QueryMethods.returnsData(type, name, tables)).isPresent();
  }

  /** Returns the type of such a method's result, if it is known. */
  Optional<JavaType> resultOf(JavaType type, String name) {
    return queries
        .flatMap(tables -> QueryMethods.viewOf(type, name, tables))
        .or(() -> Optional.ofNullable(OF_OBJECTS.get(name)).map(JavaType::library))
        .or(() ->
            Optional.ofNullable(EXITS.get(name))
                .filter(any -> computes(type, name))
                .map(JavaType::library))
        .or(() -> Optional.of(type).filter(IdleLibraryCalls::isText));
  }

  /** Text holds none of the objects that it was made from. */
  private static boolean isText(JavaType type) {
    return type.is("java.lang.String") || type.is("java.lang.StringBuilder");
  }

  /** Returns whether such a method does not even read another system. */
  boolean computes(JavaType type, String name) {
    TypeSymbol own = type.symbol().orElse(null);
    if (isOfAnyObject(name) || type.arrayDepth() > 0) {
      return true;
    } else if (own != null) {
      return own.declaration().kind() == TypeDeclaration.Kind.ANNOTATION
          || own.allSuperTypes()
              .allMatch(parent -> parent.symbol().isPresent() || computes(parent, name));
    }
    return LibraryName.ADVICE_CONTEXT_TYPE.matches(type.name())
        || Guess.GENERATING_CALL.matches(type.simpleName() + "." + name)
        || type.simpleName().endsWith("JoinPoint")
        || (type.is(METHOD) && !name.equals("invoke"))
        || (libraries.contains(type.name()) && !Guess.FOLLOWED_CLIENT_TYPE.matches(type.name()));
  }
}
