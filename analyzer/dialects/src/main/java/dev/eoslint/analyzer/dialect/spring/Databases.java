package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans.Bean;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.DatabaseBeans;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the databases of an application apart by their {@code DataSource} beans, if it has several.
 * A transaction manager covers only the calls on its own one.
 *
 * <p>Source: {@code DataSourceUtils.getConnection}, which binds connections by data source.
 */
final class Databases implements CallObserver {
  /** A template may wrap another, and a manager has its data source from a factory. */
  private static final int LONGEST_CHAIN = 3;

  private static final Set<String> TEMPLATES =
      Set.of(
          "org.springframework.jdbc.core.JdbcTemplate",
          "org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate");

  private static final Set<String> UNIT_SETTERS =
      Set.of("setPersistenceUnitName", "persistenceUnit");

  private static final List<String> SCANS =
      List.of("EnableJpaRepositories", "EnableJdbcRepositories", "MapperScan");

  /** The members by which a scan names a bean of its database. */
  private static final List<String> REFERENCES =
      List.of(
          "entityManagerFactoryRef",
          "jdbcOperationsRef",
          "sqlSessionFactoryRef",
          "sqlSessionTemplateRef",
          "transactionManagerRef");

  /** The ends of the names of what leads to a database, as a field or a parameter. */
  private static final List<String> ACCESSES =
      List.of(
          "DataSource",
          "EntityManagerFactory",
          "EntityManager",
          "JdbcTemplate",
          "JdbcOperations",
          "JdbcClient",
          "DSLContext",
          "TransactionManager",
          "TransactionTemplate");

  /** The packages of the clients that a component gets from those, or builds on them. */
  private static final List<String> CLIENTS =
      List.of(
          "org.springframework.jdbc.",
          "org.springframework.transaction.",
          "jakarta.persistence.",
          "javax.persistence.",
          "org.jooq.");

  private final SpringBeans beans;
  private final FactCollector facts;
  private final Deferred<Boolean> several = new Deferred<>(this::findSeveral);
  private final Deferred<List<Scan>> scans = new Deferred<>(this::findScans);
  private final Deferred<Map<String, DatabaseBeans>> all = new Deferred<>(this::describe);

  /** A package whose mappers or Spring Data repositories go to one database, if that is known. */
  private record Scan(boolean ofMappers, String prefix, Optional<String> database) {}

  Databases(SpringBeans beans, FactCollector facts) {
    this.beans = beans;
    this.facts = facts;
  }

  /**
   * A data source that is built on another one, as a proxy or a router is, hides which is meant.
   */
  private boolean findSeveral() {
    List<Bean> sources = beans.endingWith("DataSource");
    return sources.size() > 1
        && sources.stream()
            .noneMatch(source ->
                source.isConditional() || partsOf(source).anyMatch(Databases::isDataSource));
  }

  /**
   * Returns the database of the manager with this name, or of the default one; empty if unknown.
   */
  String ofManager(Optional<AnnotationValue> name) {
    if (!several.get()) {
      return "";
    }
    List<Bean> managers =
        name.isEmpty()
            ? beans.endingWith("TransactionManager")
            : name.get().text().map(beans::named).orElseGet(List::of);
    // Without a manager of the application, Boot makes one for the primary data source.
    return SpringBeans.unique(
            name.isEmpty() && managers.isEmpty() ? beans.endingWith("DataSource") : managers)
        .flatMap(bean -> of(bean, LONGEST_CHAIN))
        .orElse("");
  }

  private Optional<String> of(Bean bean, int links) {
    if (isDataSource(bean)) {
      return Optional.of(bean.site().toString());
    }
    List<String> found =
        partsOf(bean)
            .filter(part -> links > 0)
            .flatMap(part -> of(part, links - 1).stream())
            .distinct()
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  private static boolean isDataSource(Bean bean) {
    return bean.type().name().endsWith("DataSource");
  }

  /** Returns the beans that a bean method is given, and those whose methods it calls. */
  private Stream<Bean> partsOf(Bean bean) {
    Set<String> called = CalledNames.in(bean.method().declaration());
    return Stream.concat(
        beans.injectedInto(bean),
        beans.declaredIn(bean.method().owner()).stream()
            .filter(other -> !other.equals(bean))
            .filter(other -> called.contains(other.method().declaration().name())));
  }

  /** Returns the scans for repositories and mappers. */
  private List<Scan> findScans() {
    List<Scan> found = new ArrayList<>();
    for (String name : SCANS) {
      for (TypeSymbol type : beans.typesMentioning(name)) {
        for (Annotation scan : type.declaration().annotation(name).stream().toList()) {
          packagesOf(scan, type)
              .forEach(base ->
                  found.add(new Scan(name.equals("MapperScan"), base + ".", ofScan(scan, type))));
        }
      }
    }
    return found;
  }

  private Optional<String> ofScan(Annotation scan, TypeSymbol owner) {
    return REFERENCES.stream()
        .flatMap(member -> AnnotationValue.of(scan, member, owner).stream())
        .flatMap(name -> name.text().stream())
        .flatMap(name -> SpringBeans.unique(beans.named(name)).stream())
        .flatMap(bean -> of(bean, LONGEST_CHAIN).stream())
        .findFirst();
  }

  /** Returns the packages that a scan names by their text, or else that of its class. */
  private static List<String> packagesOf(Annotation scan, TypeSymbol owner) {
    if (scan.member("basePackageClasses").isPresent()) {
      return List.of();
    }
    List<AnnotationValue> named =
        Stream.of("value", "basePackages")
            .flatMap(member -> AnnotationValue.of(scan, member, owner).stream())
            .flatMap(value -> value.elements().stream())
            .toList();
    return named.isEmpty()
        ? List.of(owner.file().packageName())
        : named.stream().flatMap(value -> value.text().stream()).toList();
  }

  @Override
  public boolean followsBeansOf(String qualifiedName) {
    return TEMPLATES.contains(qualifiedName) && several.get();
  }

  @Override
  public void observe(Invocation call) {
    if (several.get()) {
      facts.trace().meanings().hasDatabases(all.get());
      ofTemplate(call)
          .or(() -> ofHolder(call))
          .or(() -> ofRepository(call))
          .or(() -> ofComponent(call))
          .ifPresentOrElse(
              database ->
                  facts.trace().meanings().goesTo(Place.of(call.site(), call.frame()), database),
              () ->
                  facts.trace().meanings().mayGoToAnyDatabase(Place.of(call.site(), call.frame())));
    }
  }

  private Optional<String> ofTemplate(Invocation call) {
    return call.receiverAs(LibraryObject.class)
        .filter(template -> TEMPLATES.contains(template.type().name()))
        .flatMap(LibraryObject::creation)
        .flatMap(creation ->
            beans.ofType(TEMPLATES).stream()
                .filter(bean -> bean.method().declaration().site().contains(creation))
                .findFirst())
        .flatMap(bean -> of(bean, LONGEST_CHAIN));
  }

  /** A template that is no bean goes where the bean that holds it was told to. */
  private Optional<String> ofHolder(Invocation call) {
    return call.state()
        .object(call.frame().self(), HeapObject.Instance.class)
        .filter(holder -> TEMPLATES.contains(call.typeName()))
        .flatMap(holder ->
            beans
                .ofType(
                    holder.type().lineage().stream()
                        .map(TypeSymbol::qualifiedName)
                        .collect(Collectors.toSet()))
                .stream()
                .filter(bean ->
                    holder
                        .creation()
                        .filter(bean.method().declaration().site()::contains)
                        .isPresent())
                .findFirst())
        .flatMap(bean -> of(bean, LONGEST_CHAIN));
  }

  /**
   * Returns the database of a client in a component: that of the injected field which is called, or
   * else the only one that the component is given.
   */
  private Optional<String> ofComponent(Invocation call) {
    TypeSymbol owner = call.frame().type();
    if (CLIENTS.stream().noneMatch(call.typeName()::startsWith)
        || owner.declaration().annotations().isEmpty()
        || beans.makerOf(owner).isPresent()) {
      return Optional.empty();
    }
    List<Variable> points =
        Stream.concat(
                owner.declaration().methods().stream()
                    .filter(Method::isConstructor)
                    .flatMap(constructor -> constructor.parameters().stream()),
                owner.declaration().fields().stream()
                    .filter(field -> !field.annotations().isEmpty()))
            .filter(point -> ACCESSES.stream().anyMatch(point.type().name()::endsWith))
            .toList();
    Optional<String> field =
        Syntax.receiverAt(call.site(), call.frame())
            .flatMap(receiver -> Syntax.typed(receiver, call.frame()).ownField())
            .map(own -> own.declaration().name());
    // A parameter of the constructor is taken to fill the field of its name.
    List<Variable> called =
        points.stream().filter(point -> field.equals(Optional.of(point.name()))).toList();
    List<Optional<String>> found =
        (called.isEmpty() ? points : called)
            .stream().map(point -> ofInjected(point, owner)).distinct().toList();
    return found.size() == 1 ? found.get(0) : Optional.empty();
  }

  /** What Spring Boot creates in place of a declared bean uses the primary data source. */
  private Optional<String> ofInjected(Variable point, TypeSymbol owner) {
    Optional<Bean> declared = beans.injectedAs(point, owner);
    Optional<AnnotationValue> unit =
        point.annotations().stream()
            .flatMap(each -> AnnotationValue.of(each, "unitName", owner).stream())
            .findFirst();
    if (unit.isPresent()) {
      return unit.get()
          .text()
          .flatMap(this::factoryOfUnit)
          .flatMap(bean -> of(bean, LONGEST_CHAIN));
    } else if (declared.isPresent() || SpringBeans.isQualified(point, owner)) {
      return declared.flatMap(bean -> of(bean, LONGEST_CHAIN));
    }
    String kind = ACCESSES.stream().filter(point.type().name()::endsWith).findFirst().orElseThrow();
    List<Bean> candidates =
        kind.startsWith("EntityManager")
            ? entityManagerFactories()
            : beans.endingWith(kind.startsWith("Transaction") ? "TransactionManager" : kind);
    return SpringBeans.unique(candidates.isEmpty() ? beans.endingWith("DataSource") : candidates)
        .flatMap(bean -> of(bean, LONGEST_CHAIN));
  }

  /** Returns the factory that is named like a persistence unit, or whose method sets that name. */
  private Optional<Bean> factoryOfUnit(String unit) {
    return entityManagerFactories().stream()
        .filter(factory ->
            factory.names().contains(unit)
                || factory
                    .method()
                    .find(Expression.Call.class)
                    .filter(call -> UNIT_SETTERS.contains(call.name()))
                    .flatMap(call -> call.arguments().stream())
                    .flatMap(
                        name -> new AnnotationValue(name, factory.method().owner()).text().stream())
                    .anyMatch(unit::equals))
        .findFirst();
  }

  private List<Bean> entityManagerFactories() {
    return Stream.of("EntityManagerFactory", "EntityManagerFactoryBean")
        .flatMap(ending -> beans.endingWith(ending).stream())
        .toList();
  }

  private Map<String, DatabaseBeans> describe() {
    List<Bean> sources = beans.endingWith("DataSource");
    Map<String, DatabaseBeans> found = new LinkedHashMap<>();
    for (Bean source : sources) {
      Optional<String> database = of(source, LONGEST_CHAIN);
      found.put(
          database.orElseThrow(),
          new DatabaseBeans(
              nameOf(source),
              source.isPrimary(),
              entityManagerFactories().stream()
                  .filter(factory -> of(factory, LONGEST_CHAIN).equals(database))
                  .map(Databases::nameOf)
                  .findFirst()));
    }
    return found;
  }

  private static String nameOf(Bean bean) {
    return bean.names().stream().findFirst().orElse(bean.method().declaration().name());
  }

  /** Returns the database of a repository or mapper, if all scans that can find it agree. */
  private Optional<String> ofRepository(Invocation call) {
    boolean mapper =
        call.type().flatMap(JavaType::symbol).stream()
            .flatMap(TypeSymbol::allSuperTypes)
            .noneMatch(parent -> parent.name().startsWith("org.springframework.data."));
    List<Optional<String>> found =
        scans.get().stream()
            .filter(scan -> scan.ofMappers == mapper && call.typeName().startsWith(scan.prefix))
            .map(Scan::database)
            .distinct()
            .toList();
    return found.size() == 1 ? found.get(0) : Optional.empty();
  }
}
