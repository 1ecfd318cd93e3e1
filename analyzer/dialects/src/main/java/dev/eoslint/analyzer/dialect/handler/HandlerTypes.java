package dev.eoslint.analyzer.dialect.handler;

import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tells by their names what types and methods have to do with the delivery of records. */
final class HandlerTypes {

  /** The one widely used library for Kafka consumers that does not name Kafka. */
  static final String PARALLEL_CONSUMER = "io.confluent.parallelconsumer.";

  private static final Set<String> RECORDS = Set.of("ConsumerRecord", "SinkRecord");

  private static final Set<String> BATCHES = Set.of("List", "Collection", "Iterable", "Set");

  /** How the names of handler types end in a messaging library that does not name its broker. */
  static final List<String> MESSAGE_HANDLERS =
      Guess.HANDLER_SUBJECT.words().stream()
          .flatMap(subject -> Guess.HANDLER_SUFFIX.words().stream().map(subject::concat))
          .toList();

  private HandlerTypes() {}

  static boolean isRecord(TypeName type) {
    return RECORDS.contains(type.simpleName()) && type.arrayDepth() == 0;
  }

  static boolean isBatch(TypeName type) {
    return type.simpleName().equals("ConsumerRecords")
        || (BATCHES.contains(type.simpleName())
            && type.arguments().stream().anyMatch(HandlerTypes::isRecord));
  }

  static boolean takesRecords(List<Variable> parameters) {
    return parameters.stream().anyMatch(each -> isRecord(each.type()) || isBatch(each.type()));
  }

  static boolean takesFailure(List<Variable> parameters) {
    return parameters.stream()
        .anyMatch(each -> Guess.FAILURE_PARAMETER.matches(each.type().simpleName()));
  }

  private static boolean isKafkaHandler(JavaType type) {
    if (type.is("java.util.function.Consumer")) {
      return type.arguments().stream().anyMatch(each -> RECORDS.contains(each.simpleName()));
    }
    return isModeled(type)
        ? LibraryName.MODELED_HANDLER.matches(type.name())
        : isOfKafkaLibrary(type)
            && Guess.HANDLER_SUFFIX.words().stream().anyMatch(type.simpleName()::endsWith)
            && !assists(type.simpleName());
  }

  /** Returns whether a container or library calls an object of this type with records. */
  static boolean isHandler(JavaType type, TypeSymbol user) {
    return isKafkaHandler(type)
        || (isCompanyHandler(type.name(), user.file().packageName()) && isOfLibrary(type));
  }

  /**
   * A company's messaging library often leaves the broker out of its names. The message handlers of
   * other organizations are those of their own protocols.
   */
  static boolean isCompanyHandler(String type, String userPackage) {
    return MESSAGE_HANDLERS.stream().anyMatch(type::endsWith)
        && organization(type).equals(organization(userPackage))
        && !Guess.OTHER_TRANSPORT.matches(type)
        && !assists(Words.afterLastDot(type));
  }

  private static List<String> organization(String qualifiedName) {
    return Stream.of(qualifiedName.split("\\.", -1)).limit(2).toList();
  }

  /** Returns whether this is a record of a Kafka library, or a batch of them. */
  static boolean isEnvelope(JavaType type) {
    return BATCHES.contains(type.simpleName())
        ? type.arguments().stream().anyMatch(HandlerTypes::isEnvelope)
        : Guess.RECORD_ENVELOPE.matches(type.simpleName()) && isOfKafkaLibrary(type);
  }

  static boolean isModeled(JavaType type) {
    return LibraryName.MODELED_LIBRARY.matches(type.name());
  }

  /** Returns whether the type belongs to a Kafka library that no dialect knows. */
  static boolean isOfKafkaLibrary(JavaType type) {
    return isAboutKafka(type.name()) && isOfLibrary(type);
  }

  static boolean isAboutKafka(String qualifiedName) {
    return Guess.KAFKA_NAME.matches(qualifiedName) || qualifiedName.startsWith(PARALLEL_CONSUMER);
  }

  /** A library whose jar is read counts too, since its consumer is not always followed. */
  private static boolean isOfLibrary(JavaType type) {
    return type.name().contains(".")
        && !isModeled(type)
        && type.symbol().filter(it -> Site.libraryOf(it.file().path()).isEmpty()).isEmpty();
  }

  static boolean consumes(String name) {
    return Guess.CONSUMING_NAME.matches(name);
  }

  static boolean assists(String name) {
    return Guess.ASSISTING_NAME.matches(name);
  }
}
