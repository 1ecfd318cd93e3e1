package dev.eoslint.analyzer.dialect.spring;

import static dev.eoslint.analyzer.model.TransactionManagers.DEFAULT_NAME;
import static dev.eoslint.analyzer.model.TransactionManagers.KAFKA_NAME;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.dialect.spring.manager.ManagerBeans;
import dev.eoslint.analyzer.dialect.spring.manager.ManagerDoubts;
import dev.eoslint.analyzer.dialect.spring.manager.ManagerKinds;
import dev.eoslint.analyzer.model.ManagerLookup;
import dev.eoslint.analyzer.model.ManagerLookup.Result;
import dev.eoslint.analyzer.model.ManagerLookup.Seeker;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.model.TransactionManagers.Bean;
import dev.eoslint.analyzer.model.TransactionManagers.Kind;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.Deferred;
import java.util.List;
import java.util.Optional;

/**
 * Decides which transaction manager a lookup gets, and whether it fails. A tie is visible in the
 * code, whereas a missing manager needs proof that nothing unread declares it.
 *
 * <p>Source: {@code TransactionAspectSupport.determineTransactionManager}.
 */
final class KafkaManagers {
  private final SpringBeans beans;
  private final ModuleContext module;
  private final Deferred<TransactionManagers> all;
  private final Deferred<Boolean> together;
  private final Deferred<Optional<String>> unread;
  private final Deferred<Boolean> tied = new Deferred<>(this::findTie);
  private final Deferred<Boolean> failsRepositories = new Deferred<>(this::findFailedRepositories);
  private final Deferred<Kind> byDefault = new Deferred<>(this::findDefault);

  KafkaManagers(SpringBeans beans, ModuleContext module) {
    this.beans = beans;
    this.module = module;
    ManagerDoubts doubts = new ManagerDoubts(beans, module);
    this.all = new Deferred<>(new ManagerBeans(beans, module)::list);
    this.together = new Deferred<>(() -> doubts.existTogether(all.get()));
    this.unread = new Deferred<>(doubts::unread);
  }

  TransactionManagers all() {
    return all.get();
  }

  /**
   * Returns the manager of an annotation that gives this name, or none. If the lookup fails, it is
   * the manager that the fix supplies, so that the first run shows the method's other findings.
   */
  Kind select(Optional<AnnotationValue> name) {
    return isDisplaced(name) && failsRepositories.get() ? Kind.DATABASE : lookUp(name);
  }

  /** Returns whether an annotation means the database's manager, and gets Kafka's. */
  private boolean isDisplaced(Optional<AnnotationValue> name) {
    return (name.isEmpty() || name.get().text().equals(Optional.of(DEFAULT_NAME)))
        && lookUp(name) == Kind.KAFKA;
  }

  /** Returns whether JPA's repositories cannot write at all until their manager is declared. */
  private boolean findFailedRepositories() {
    return all().store() == TransactionManagers.Store.JPA
        && all().lackDatabaseManager()
        && !tied.get()
        && !mayHaveUnseenDatabaseManager()
        && beans.mentions("JpaRepository");
  }

  private Kind lookUp(Optional<AnnotationValue> name) {
    return name.isEmpty()
        ? byDefault.get()
        : name.get().text().map(this::named).orElse(Kind.UNKNOWN);
  }

  private Kind named(String name) {
    return beans.named(name).stream()
        .findFirst()
        .map(ManagerKinds::of)
        .orElseGet(() ->
            switch (name) {
              case KAFKA_NAME -> Kind.KAFKA;
              case DEFAULT_NAME -> Kind.DATABASE;
              default -> Kind.UNKNOWN;
            });
  }

  private Kind findDefault() {
    List<Kind> kinds = all().candidates().stream().map(Bean::kind).distinct().toList();
    if (kinds.isEmpty() || (isAmbiguousAnnotation() && kinds.contains(Kind.DATABASE))) {
      return Kind.DATABASE;
    }
    return kinds.size() > 1 || mayHaveUnseenDatabaseManager() ? Kind.UNKNOWN : kinds.get(0);
  }

  /**
   * JPA cannot write without its manager, so where none is in view, unread code is likely to add
   * it.
   */
  private boolean mayHaveUnseenDatabaseManager() {
    return all().store() == TransactionManagers.Store.JPA
        && all().lackDatabaseManager()
        && !all().candidates().get(0).primary()
        && (unread.get().isPresent() || !together.get());
  }

  /** The lookup is by type, so the name "transactionManager" does not break the tie. */
  private boolean findTie() {
    return all().candidates().size() > 1 && together.get() && !beans.mentions("ImportResource");
  }

  private boolean isAmbiguousAnnotation() {
    return tied.get() && !beans.mentions("TransactionManagementConfigurer");
  }

  /** Returns the lookup of an annotation if it throws. */
  Optional<ManagerLookup> failureOf(MergedAnnotation annotation) {
    Optional<AnnotationValue> name = ProxyAnnotations.managerName(annotation);
    if (name.isPresent()) {
      return name.get().text().flatMap(text -> missing(annotation.site(), Seeker.ANNOTATION, text));
    }
    return isAmbiguousAnnotation()
        ? ambiguous(annotation.site(), Seeker.ANNOTATION)
        : Optional.empty();
  }

  /** Returns the lookup of an annotation if it gets Kafka's manager for want of the database's. */
  Optional<ManagerLookup> displacementOf(MergedAnnotation annotation) {
    Optional<AnnotationValue> name = ProxyAnnotations.managerName(annotation);
    Optional<String> text = name.flatMap(AnnotationValue::text);
    return isDisplaced(name)
        ? displaced(annotation.site(), Seeker.ANNOTATION, text)
        : Optional.empty();
  }

  /**
   * Returns the lookup if Kafka's manager is the only one, although there is a database. What is
   * injected may come from anywhere, so it needs the same proof as a missing manager.
   */
  Optional<ManagerLookup> displaced(Site site, Seeker seeker, Optional<String> name) {
    boolean injected = seeker != Seeker.ANNOTATION;
    if (!all().lackDatabaseManager()
        || tied.get()
        || mayHaveUnseenDatabaseManager()
        || (injected && !isOneBootApplication())) {
      return Optional.empty();
    }
    return Optional.of(
        lookup(site, seeker, name, Result.KAFKA, injected ? unread.get() : Optional.empty()));
  }

  /** Returns the lookup by type if it finds several managers. */
  Optional<ManagerLookup> ambiguous(Site site, Seeker seeker) {
    if (!tied.get()) {
      return Optional.empty();
    }
    // A library may declare the template that Boot does not create.
    Optional<String> doubt = seeker == Seeker.TEMPLATE ? unread.get() : Optional.empty();
    return Optional.of(lookup(site, seeker, Optional.empty(), Result.AMBIGUOUS, doubt));
  }

  /** Returns the lookup of the repositories if their name is that of Kafka's manager. */
  Optional<ManagerLookup> kafkaAsDefaultName() {
    return all()
        .named(DEFAULT_NAME)
        .filter(bean -> bean.kind() == Kind.KAFKA && together.get())
        .flatMap(Bean::declaration)
        .map(site ->
            lookup(
                site,
                Seeker.REPOSITORIES,
                Optional.of(DEFAULT_NAME),
                Result.KAFKA,
                Optional.empty()));
  }

  /**
   * Returns the lookup of {@code name} if no bean has it. Without any manager, Spring ignores
   * {@code @Transactional}, or a dependency that is not seen brings the database's.
   */
  Optional<ManagerLookup> missing(Site site, Seeker seeker, String name) {
    if (all().beans().isEmpty()
        || all().named(name).isPresent()
        || !beans.named(name).isEmpty()
        || name.isEmpty()
        || name.contains("{")) {
      return Optional.empty();
    }
    boolean renamed = seeker == Seeker.REPOSITORIES && !all().of(Kind.DATABASE).isEmpty();
    if (renamed && !beans.mentions("ImportResource") && hasUnconditionalDatabaseManager()) {
      return Optional.of(lookup(site, seeker, Optional.of(name), Result.MISSING, Optional.empty()));
    }
    // Where unread code may declare a name, only one that Boot would have defined is worth a
    // remark.
    boolean displaced =
        name.equals(DEFAULT_NAME) || (name.equals(KAFKA_NAME) && !all().of(Kind.KAFKA).isEmpty());
    boolean worthReporting =
        displaced ? isOneBootApplication() : unread.get().isEmpty() && seesSettingsFor(name);
    return worthReporting && together.get()
        ? Optional.of(lookup(site, seeker, Optional.of(name), Result.MISSING, unread.get()))
        : Optional.empty();
  }

  private boolean hasUnconditionalDatabaseManager() {
    return new ManagerBeans(beans, module)
        .declared().stream()
            .anyMatch(bean -> !bean.isConditional() && ManagerKinds.of(bean) == Kind.DATABASE);
  }

  private boolean seesSettingsFor(String name) {
    return !name.equals(KAFKA_NAME)
        || (module.configurations().springEnvironment().complete()
            && !module.configurations().hasUnreadPropertySources());
  }

  private boolean isOneBootApplication() {
    return module.unit().kind() == AnalysisUnit.Kind.APPLICATION
        && beans.mentions("SpringBootApplication")
        && beans.applications().all().size() <= 1;
  }

  private ManagerLookup lookup(
      Site site, Seeker seeker, Optional<String> name, Result result, Optional<String> doubt) {
    return new ManagerLookup(site, seeker, name, result, all(), /* followed= */ false, doubt);
  }
}
