package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The exception classes of libraries, as {@code exceptions.txt} lists them. */
public final class Exceptions {
  public static final String ANY = "Throwable";
  public static final String UNCHECKED = "RuntimeException";
  public static final String KAFKA = "KafkaException";

  /** {@code java.util.concurrent.TimeoutException}, which shares its name with Kafka's. */
  public static final String FUTURE_TIMEOUT = "FutureTimeoutException";

  /** Classes that share their simple name with another one of the table. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "java.util.concurrent.TimeoutException",
          FUTURE_TIMEOUT,
          "org.apache.kafka.connect.errors.ConnectException",
          "KafkaConnectException",
          "com.mongodb.DuplicateKeyException",
          "com.mongodb.DuplicateKeyException",
          "jakarta.validation.ConstraintViolationException",
          "jakarta.validation.ConstraintViolationException",
          "javax.validation.ConstraintViolationException",
          "javax.validation.ConstraintViolationException");

  /** The simple name of the super class, by the listed name of a class. */
  private static final Map<String, String> LISTED =
      NameTable.read("exceptions.txt", row -> row.get(0));

  private static final Map<String, String> SUPER_CLASSES =
      LISTED.entrySet().stream()
          .collect(
              Collectors.toUnmodifiableMap(
                  row -> nameOf(row.getKey()), Map.Entry::getValue, (one, same) -> one));

  /** Each super class but {@code Throwable} is itself listed, and under one package only. */
  private static final Map<String, String> QUALIFIED =
      LISTED.keySet().stream()
          .filter(name -> LISTED.containsValue(nameOf(name)))
          .collect(Collectors.toUnmodifiableMap(Exceptions::nameOf, name -> name));

  private Exceptions() {}

  /** Returns the qualified name of the super class of a class that is listed with its package. */
  public static Optional<String> superClassOf(String qualifiedName) {
    return Optional.ofNullable(LISTED.get(qualifiedName))
        .filter(parent -> qualifiedName.contains("."))
        .map(parent -> QUALIFIED.getOrDefault(parent, "java.lang." + ANY));
  }

  /** Returns the name under which a program knows a class. */
  public static String nameOf(String qualifiedName) {
    return RENAMED.getOrDefault(qualifiedName, Words.afterLastDot(qualifiedName));
  }

  /** Returns whether the table has the class that {@link #nameOf} gives this name. */
  public static boolean isListed(String name) {
    return name.equals(ANY) || SUPER_CLASSES.containsKey(name);
  }

  /** Returns a class and its super classes. One that is not listed is taken to be unchecked. */
  public static List<String> lineage(String name) {
    List<String> found = new ArrayList<>(List.of(name));
    for (String next = name; !next.equals(ANY); found.add(next)) {
      next = SUPER_CLASSES.getOrDefault(next, UNCHECKED);
    }
    return found;
  }
}
