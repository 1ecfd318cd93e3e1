package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds code that was not followed, and that may give a factory its prefix or open a transaction
 * around a send. That neither was seen proves nothing while such code exists.
 */
final class Doubts {
  private static final String SETTER = "setTransactionIdPrefix";

  /** How a string begins that sets the prefix. One that reads it begins with a placeholder. */
  private static final List<String> PROPERTIES =
      List.of(
          "\"spring.kafka.producer.transaction-id-prefix",
          "\"spring.kafka.producer.transactionIdPrefix",
          "\"--spring.kafka.producer.transaction-id-prefix");

  /** The types whose subclasses and implementations Spring runs around requests and records. */
  private static final List<String> WRAPPERS =
      List.of("Filter", "Interceptor", "Advisor", "TaskDecorator");

  private static final List<String> BEGINNINGS =
      List.of(
          "executeInTransaction",
          "TransactionTemplate",
          "TransactionOperations",
          "PlatformTransactionManager",
          "KafkaTransactionManager");
  private static final List<String> REGISTRARS =
      List.of("registerBean", "registerBeanDefinition", "registerSingleton", "FactoryBean");

  private final JavaProject project;
  private final SpringBeans beans;

  Doubts(JavaProject project, SpringBeans beans) {
    this.project = project;
    this.beans = beans;
  }

  /**
   * Returns why {@code factory} may have a prefix after all.
   *
   * @param isFollowed whether a method has run, or is known never to run
   */
  Optional<String> aboutPrefix(
      ClientFact factory, ProducerFactoryUsage usage, Predicate<MethodSymbol> isFollowed) {
    if (usage.isConfiguredElsewhere()) {
      return assuming("the library code that gets the factory sets no prefix");
    }
    // Boot applies its customizers only to its own factory, where they have run.
    Stream<TypeSymbol> setters =
        beans.typesMentioning(SETTER).stream()
            .filter(type -> Site.libraryOf(type.file().path()).isEmpty())
            .filter(type ->
                type.allSuperTypes()
                    .noneMatch(parent ->
                        parent.simpleName().equals(AutoConfiguration.PRODUCER_CUSTOMIZER)))
            .filter(type ->
                type.declaredMethods(method -> CalledNames.in(method).contains(SETTER))
                    .anyMatch(isFollowed.negate()));
    return Stream.concat(setters, factory.creation().isInCode() ? Stream.empty() : bypassingBoot())
        .findFirst()
        .flatMap(type -> assuming("'%s' does not supply the prefix".formatted(type.displayName())));
  }

  /**
   * Returns why the code at {@code frame} may get another template than the one that Spring would
   * inject: an unseen caller passes it, or creates a class that is no bean.
   */
  Optional<String> aboutTemplate(Frame frame) {
    return beans.differFor(frame.type())
            || frame.entered().stream().limit(1).anyMatch(this::isLeftToCallers)
        ? assuming("Spring injects this template")
        : Optional.empty();
  }

  private boolean isLeftToCallers(MethodSymbol root) {
    return !beans.activation().mayBeBean(root.owner())
        || (root.declaration().annotations().isEmpty()
            && !root.declaration().isConstructor()
            && root.parameterTypes().anyMatch(type -> SpringTypes.isTemplate(type.name())));
  }

  /** Code can set Boot's properties at startup, or define the beans that replace Boot's. */
  private Stream<TypeSymbol> bypassingBoot() {
    return Stream.of(
            containing(PROPERTIES),
            containing(List.of(SETTER))
                .filter(type ->
                    mentions(type, List.of("KafkaProperties"))
                        && !mentions(type, List.of("ProducerFactory"))),
            containing(REGISTRARS)
                .filter(type -> mentions(type, List.of("ProducerFactory", "KafkaTemplate"))),
            Stream.of("KafkaTemplate", "ProducerFactory", "DefaultKafkaProducerFactory")
                .flatMap(name -> beans.components(name).stream()))
        .flatMap(types -> types);
  }

  /**
   * Returns why a transaction may be open in {@code frame} after all.
   *
   * @param wrapped whether an unknown annotation or aspect is attached to one of its methods
   */
  Optional<String> aboutTransaction(ClientFact factory, Frame frame, boolean wrapped) {
    if (wrapped) {
      return assuming("no annotation or aspect around the call begins a transaction");
    }
    Stream<TypeSymbol> around =
        containing(BEGINNINGS)
            .filter(type ->
                type.allSuperTypes()
                    .map(JavaType::simpleName)
                    .anyMatch(name -> WRAPPERS.stream().anyMatch(name::endsWith)));
    Stream<TypeSymbol> withManager =
        frame.entered().stream().filter(Doubts::usesManager).map(MethodSymbol::owner);
    return Stream.concat(around, withManager)
        .findFirst()
        .flatMap(type ->
            assuming("'%s' begins no transaction around the call".formatted(type.displayName())))
        .or(() ->
            containing(
                    List.of(
                        "spring.config.name", "spring.config.location", "allow-non-transactional"))
                .filter(any -> !factory.creation().isInCode())
                .findFirst()
                .flatMap(type ->
                    assuming(
                        "'%s' does not replace these properties".formatted(type.displayName()))));
  }

  /** A method that hands a transaction manager to other code can have that begin a transaction. */
  private static boolean usesManager(MethodSymbol method) {
    return method
        .partsOf(Expression.Call.class)
        .flatMap(TypedExpression::arguments)
        .flatMap(argument -> argument.ownField().stream())
        .anyMatch(field -> field.type().simpleName().endsWith("TransactionManager"));
  }

  private Stream<TypeSymbol> containing(List<String> words) {
    return words.stream().flatMap(project::ownTypesMentioning);
  }

  private boolean mentions(TypeSymbol type, List<String> words) {
    return words.stream().anyMatch(type.fileText()::contains);
  }

  private static Optional<String> assuming(String clause) {
    return Optional.of("This assumes that " + clause + ".");
  }
}
