package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A repository that a library implements.
 *
 * @param name its simple name
 * @param symbol its declaration, if it is an interface of the project
 * @param entity the entity that it stores, if it is known
 * @param store where it stores it, if that is known
 * @param base the library type that it is or extends
 */
record RepositoryType(
    String name,
    Optional<TypeSymbol> symbol,
    Optional<JavaType> entity,
    Optional<EffectKind> store,
    JavaType base) {

  /** The longest chain of base interfaces that is followed. */
  private static final int DEEPEST = 6;

  private static final String COMMON = "org.springframework.data.repository.";
  private static final String CRUD = COMMON + "CrudRepository";
  private static final String REACTIVE_CRUD = COMMON + "reactive.ReactiveCrudRepository";

  /** Returns {@code type} as a repository, if it is one. */
  static Optional<RepositoryType> of(JavaType type, Catalogue catalogue) {
    return base(type, catalogue, DEEPEST)
        .or(() -> unlistedBase(type, catalogue))
        .map(base -> {
          // A MyBatis-Plus service names its mapper before its entity.
          Optional<JavaType> entity =
              base.arguments().stream()
                  .filter(argument -> base(argument, catalogue, DEEPEST).isEmpty())
                  .findFirst();
          return new RepositoryType(
              type.simpleName(),
              type.symbol(),
              entity,
              store(base, entity, catalogue).or(() -> storeOfModule(type)),
              base);
        });
  }

  /** Returns the method that {@code call} means, if the project declares it. */
  Optional<MethodSymbol> declared(Invocation call) {
    return symbol.flatMap(
        type -> type.methods(call.method(), call.arguments().size()).stream().findFirst());
  }

  /** Returns the client that its type shows, or the build where neither it nor its entity does. */
  StoreClient client(Invocation call) {
    boolean plain =
        store.isEmpty()
            && base.name().startsWith(COMMON)
            && entity.flatMap(JavaType::symbol).isPresent();

    return plain
        ? call.engine().semantics(StoreSetup.class).stream()
            .map(StoreSetup::clientOfPlainRepositories)
            .findFirst()
            .orElse(StoreClient.OTHER)
        : StoreClient.ofSpringData(base.name());
  }

  boolean isOfMyBatis() {
    return base.name().startsWith("com.baomidou.");
  }

  /** Returns what kind of effect its writes are; a database where nothing says more. */
  EffectKind kind() {
    return store.orElse(EffectKind.ENTITY);
  }

  /** Returns the system that it stores entities in, if that is known. */
  Optional<FailureDomain> domain() {
    return store.map(EffectKind::domain);
  }

  private static Optional<EffectKind> store(
      JavaType base, Optional<JavaType> entity, Catalogue catalogue) {
    List<String> names = new ArrayList<>();
    names.add(base.name());
    entity.flatMap(JavaType::symbol).stream()
        .flatMap(symbol -> symbol.annotationTypes(symbol.declaration().annotations()))
        .forEach(names::add);
    if (names.stream().anyMatch(name -> catalogue.isMarked("relational", name))) {
      return Optional.of(EffectKind.ENTITY);
    } else if (names.stream().anyMatch(name -> catalogue.isMarked("nosql-entity", name))) {
      return Optional.of(EffectKind.DOCUMENT);
    }
    return Optional.empty();
  }

  /** Returns the library type that {@code type} is or extends, with its arguments filled in. */
  private static Optional<JavaType> base(JavaType type, Catalogue catalogue, int depth) {
    if (catalogue.isMarked("repository", type.name())) {
      return Optional.of(type);
    } else if (depth == 0
        || type.name().startsWith("java.")
        || (depth == DEEPEST && type.symbol().isEmpty() && catalogue.knows(type.name()))) {
      return Optional.empty();
    }
    TypeSymbol symbol = type.declaration().orElse(null);
    if (symbol == null) {
      return Optional.empty();
    }
    for (JavaType parent : symbol.superTypes()) {
      Optional<JavaType> base = base(filledIn(parent, symbol, type), catalogue, depth - 1);
      if (base.isPresent()) {
        return base;
      }
    }
    // An interface without a library super type is made a repository by its annotation.
    return symbol
        .annotationTypes(symbol.declaration().annotations())
        .filter(name -> catalogue.isMarked("repository-annotation", name))
        .filter(name -> symbol.isInterface())
        .findFirst()
        .map(JavaType::library);
  }

  /**
   * Without its jar, a base interface is taken for a {@code CrudRepository} if it belongs to a
   * module of Spring Data, or is called a repository and takes a mapped entity and its id.
   */
  private static Optional<JavaType> unlistedBase(JavaType type, Catalogue catalogue) {
    return libraryParentsOf(type)
        .filter(
            parent -> parent.simpleName().endsWith("Repository") && parent.declaration().isEmpty())
        .filter(parent ->
            LibraryName.SPRING_DATA_REPOSITORY.matches(parent.name())
                || (parent.arguments().size() == 2
                    && store(parent, parent.elementType(), catalogue).isPresent()))
        .findFirst()
        .map(parent ->
            JavaType.library(parent.simpleName().contains("Reactive") ? REACTIVE_CRUD : CRUD)
                .withArguments(parent.arguments()));
  }

  /** Few modules of Spring Data are for relational databases. */
  private static Optional<EffectKind> storeOfModule(JavaType type) {
    return libraryParentsOf(type)
        .map(JavaType::name)
        .filter(
            name -> !name.startsWith(COMMON) && LibraryName.SPRING_DATA_REPOSITORY.matches(name))
        .findFirst()
        .map(name ->
            LibraryName.RELATIONAL_REPOSITORY.matches(name)
                ? EffectKind.ENTITY
                : EffectKind.DOCUMENT);
  }

  private static Stream<JavaType> libraryParentsOf(JavaType type) {
    return type.symbol().filter(TypeSymbol::isInterface).stream()
        .map(JavaType::of)
        .flatMap(TypeArguments::unreadParentsOf);
  }

  /** Replaces the type parameters of {@code owner} in {@code parent} by those of {@code type}. */
  private static JavaType filledIn(JavaType parent, TypeSymbol owner, JavaType type) {
    List<JavaType> arguments =
        parent.arguments().stream()
            .map(argument -> {
              int place = owner.declaration().typeParameters().indexOf(argument.name());
              return place >= 0 && place < type.arguments().size()
                  ? type.arguments().get(place)
                  : argument;
            })
            .toList();
    return parent.withArguments(arguments);
  }
}
