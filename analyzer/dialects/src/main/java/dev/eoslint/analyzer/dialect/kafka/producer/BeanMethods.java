package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Methods that make the beans of an application, and whether there is one of these. */
public final class BeanMethods {

  private static final String BEAN = "org.springframework.context.annotation.Bean";
  private static final String FACTORY = "io.micronaut.context.annotation.Factory";

  /** Annotations of methods whose results have no scope unless another annotation gives one. */
  private static final Set<String> PRODUCES =
      Set.of(
          "jakarta.enterprise.inject.Produces",
          "javax.enterprise.inject.Produces",
          "com.google.inject.Provides",
          "dagger.Provides");

  private static final Set<String> ONE = ApiTables.names("single-instance-scopes");

  private static final List<String> MAKING = List.of("Bean", "Produces", "Provides");

  private BeanMethods() {}

  /** Returns whether this is the name of an annotation that this class asks for. */
  public static boolean isKnown(String qualifiedName) {
    return PRODUCES.contains(qualifiedName);
  }

  /**
   * Returns whether the beans of {@code type} are made by methods and one for the whole program.
   */
  static boolean makeOne(TypeSymbol type) {
    List<SourceFile> mentioning =
        type.project().filesReferringTo(type, type.project().sources().perhapsContaining(MAKING));
    return areSingletons(makers(made -> made.is(type.qualifiedName()), mentioning, type.project()));
  }

  /** Returns whether the producers that are beans are each made once for the whole program. */
  static boolean makeOneProducer(JavaProject project) {
    List<MethodSymbol> makers =
        makers(
            made -> KafkaTypes.PRODUCER_TYPES.contains(made.name()),
            project.matteringContaining(MAKING),
            project);
    return areSingletons(makers) && makers.stream().allMatch(BeanMethods::createsProducer);
  }

  /** Returns the methods that make beans of the {@code types}. */
  public static List<MethodSymbol> making(Predicate<JavaType> types, JavaProject project) {
    return makers(
        types,
        project.matteringContaining(List.of("Bean", "Produces", "Provides", "Factory")),
        project);
  }

  /** Returns whether {@code method} makes a bean of Guice, Dagger, CDI or Micronaut. */
  public static boolean isOutsideSpring(MethodSymbol method) {
    return makesBean(method.declaration(), method.owner())
        && Annotated.find(method.declaration().annotations(), Set.of(BEAN), method.owner())
            .isEmpty();
  }

  private static List<MethodSymbol> makers(
      Predicate<JavaType> types, List<SourceFile> files, JavaProject project) {
    List<MethodSymbol> makers = new ArrayList<>();
    for (SourceFile file : files) {
      for (TypeSymbol owner : project.typesIn(file)) {
        owner.declaration().methods().stream()
            .filter(method -> makesBean(method, owner))
            .filter(method -> types.test(owner.resolve(method.returnType())))
            .forEach(method -> makers.add(new MethodSymbol(owner, method)));
      }
    }
    return makers;
  }

  private static boolean makesBean(Method method, TypeSymbol owner) {
    return Annotated.find(method.annotations(), Set.of(BEAN), owner).isPresent()
        || Annotated.find(method.annotations(), PRODUCES, owner).isPresent()
        || (!method.annotations().isEmpty()
            && Annotated.find(owner.declaration().annotations(), Set.of(FACTORY), owner)
                .isPresent());
  }

  private static boolean areSingletons(List<MethodSymbol> makers) {
    return !makers.isEmpty() && makers.stream().allMatch(BeanMethods::isSingleton);
  }

  /** Returns whether the container calls {@code maker} only once. */
  public static boolean isSingleton(MethodSymbol maker) {
    Method method = maker.declaration();
    boolean scoped =
        Annotated.find(method.annotations(), Set.of(BEAN), maker.owner()).isPresent()
            || Annotated.find(method.annotations(), ONE, maker.owner()).isPresent();
    return scoped && !SingletonBeans.hasOtherScope(method.annotations());
  }

  /** A class of the project that is a producer may give each thread another one. */
  private static boolean createsProducer(MethodSymbol maker) {
    List<JavaType> created =
        maker
            .owner()
            .find(Expression.Creation.class)
            .map(creation -> maker.owner().resolve(creation.type()))
            .toList();
    return created.stream().anyMatch(type -> KafkaTypes.KAFKA_PRODUCER.equals(type.name()))
        && created.stream().noneMatch(BeanMethods::isProducerOfProject);
  }

  private static boolean isProducerOfProject(JavaType type) {
    return type.symbol().stream()
        .flatMap(each -> each.superTypeNames().stream())
        .anyMatch(KafkaTypes.PRODUCER_TYPES::contains);
  }
}
