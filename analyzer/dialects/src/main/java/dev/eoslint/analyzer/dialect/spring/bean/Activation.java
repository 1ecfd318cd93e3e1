package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.BeanConditions.Match;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Answers whether the code of a Spring application runs. A "no" needs a Boot application whose
 * registrations are all known, so a library or a sketch counts as running.
 */
public final class Activation {
  private static final Set<String> LISTENERS =
      Set.of("KafkaListener", "KafkaListeners", "KafkaHandler");

  private final ModuleContext module;
  private final BootApplications applications;
  private final SpringBeans beans;
  private final UnusedFactories unused;
  private final Map<TypeSymbol, Optional<String>> obstacles = new HashMap<>();
  private final Map<TypeSymbol, Match> byDefault = new HashMap<>();

  /**
   * What never runs has no findings, and only what runs for certain can have errors that rest on
   * that.
   */
  public enum Runs {
    NO,
    UNKNOWN,
    YES
  }

  Activation(ModuleContext module, SpringBeans beans) {
    this.module = module;
    this.beans = beans;
    this.applications = beans.applications();
    this.unused = new UnusedFactories(beans);
  }

  /**
   * Returns whether the code in {@code frame} runs. It is unknown under a condition that the
   * configuration leaves open.
   */
  public Runs of(Frame frame) {
    if (frame.entered().stream().limit(1).anyMatch(this::neverRuns)) {
      return Runs.NO;
    }
    return ConditionalBeans.isOpenAround(frame, module) ? Runs.UNKNOWN : Runs.YES;
  }

  /** Returns whether neither Spring nor any code calls {@code method}. */
  public boolean neverRuns(MethodSymbol method) {
    return excludes(method) || unused.contains(method);
  }

  /** Returns false if it is known that Spring itself creates no object of {@code type}. */
  public boolean mayBeBean(TypeSymbol type) {
    return !applications.leaveOut(type)
        || !applications.isInMainModule(type.file().path())
        || beans.hasMakerOf(type);
  }

  /** Returns whether no object of {@code type} exists. */
  public boolean excludes(TypeSymbol type) {
    return obstacleTo(type).isPresent();
  }

  /**
   * Returns whether two beans ask for different values of one property, so that only one of them
   * exists.
   */
  public boolean areAlternatives(TypeSymbol one, TypeSymbol other) {
    return BeanConditions.requiredBy(one).entrySet().stream()
            .anyMatch(required ->
                !BeanConditions.requiredBy(other)
                    .getOrDefault(required.getKey(), required.getValue())
                    .equalsIgnoreCase(required.getValue()))
        && !(BeanConditions.matchesIfMissing(one) && BeanConditions.matchesIfMissing(other))
        && !mayBeCreatedByCode(one)
        && !mayBeCreatedByCode(other);
  }

  /**
   * Returns the rivals that no setting switches on, if another one is on. Code that is off itself
   * only runs under settings that are not in view, which may select any of them.
   */
  public List<TypeSymbol> unselected(List<TypeSymbol> rivals, Frame frame) {
    List<TypeSymbol> off = rivals.stream().filter(type -> byDefault(type) == Match.NO).toList();
    return !off.isEmpty()
            && rivals.stream().anyMatch(type -> byDefault(type) == Match.YES)
            && frame.entered().stream().noneMatch(caller -> byDefault(caller.owner()) == Match.NO)
        ? off
        : List.of();
  }

  /** Returns whether a condition on {@code type} asks for what the settings fix. */
  boolean isMet(Annotation condition, TypeSymbol type) {
    return isOwn(type) && BeanConditions.ofOwnCode(module).isMetByFixedProperties(condition, type);
  }

  private Match byDefault(TypeSymbol type) {
    return byDefault.computeIfAbsent(type, this::findDefault);
  }

  /** Returns whether a bean of the class exists under the settings that the repository holds. */
  private Match findDefault(TypeSymbol type) {
    if (!type.isConcreteClass() || type.isLocal() || !isOwn(type)) {
      return Match.MAYBE;
    }
    BeanConditions conditions = new BeanConditions(module, BeanConditions.Unset.STAYS_UNLESS_NAMED);
    Match match =
        Stream.concat(
                Stream.of(type).filter(Components::mayInclude).map(conditions::of),
                beans
                    .declaredMakersOf(type)
                    .map(maker -> conditions.of(maker.owner()).and(conditions.of(maker))))
            .max(Comparator.naturalOrder())
            .orElseGet(
                () -> mayBeBean(type) || mayBeCreatedByReflection(type) ? Match.MAYBE : Match.NO);
    return match == Match.NO && mayBeCreatedByCode(type, conditions) ? Match.MAYBE : match;
  }

  /** Returns whether Spring never calls {@code method}. */
  boolean excludes(MethodSymbol method) {
    return (!method.declaration().isStatic() && excludes(method.owner()))
        || (method.declaration().hasAnnotation("Bean")
            && isOwn(method.owner())
            && BeanConditions.ofOwnCode(module).of(method) == Match.NO);
  }

  /** Returns why no object of {@code type} exists, as a clause. */
  public Optional<String> obstacleTo(TypeSymbol type) {
    return obstacles.computeIfAbsent(type, this::findObstacle);
  }

  private Optional<String> findObstacle(TypeSymbol type) {
    if (!type.isConcreteClass() || type.isLocal() || !isOwn(type)) {
      return Optional.empty();
    }
    Optional<String> obstacle = Optional.empty();
    if (!type.declaration().annotations().isEmpty()
        && BeanConditions.ofOwnCode(module).of(type) == Match.NO) {
      obstacle = Optional.of("the configuration switches its bean off");
    } else if (hasListener(type)
        && applications.isInMainModule(type.file().path())
        && applications.leaveOut(type)) {
      obstacle = Optional.of("nothing that runs makes its class a bean");
    }
    return obstacle.filter(any -> !mayBeCreatedByCode(type));
  }

  private boolean isOwn(TypeSymbol type) {
    return Site.libraryOf(type.file().path()).isEmpty() && applications.isClosed();
  }

  private static boolean hasListener(TypeSymbol type) {
    return type.declaration().methods().stream()
        .flatMap(method -> method.annotations().stream())
        .anyMatch(annotation -> LISTENERS.contains(annotation.simpleName()));
  }

  private boolean mayBeCreatedByReflection(TypeSymbol type) {
    return module
        .project()
        .mentions(
            type.declaration().name() + ".class", "ServiceLoader", "newInstance", "createBean");
  }

  private boolean mayBeCreatedByCode(TypeSymbol type) {
    return mayBeCreatedByCode(type, BeanConditions.ofOwnCode(module));
  }

  private boolean mayBeCreatedByCode(TypeSymbol type, BeanConditions conditions) {
    JavaProject project = module.project();
    String name = type.declaration().name();
    return project.subtypesOf(type).findAny().isPresent()
        || type.declaration().annotation("Builder").isPresent()
        || project.mentions(name + "::new")
        || project.typesMentioning(name).anyMatch(user -> hasLiveCreation(user, type, conditions));
  }

  private static boolean hasLiveCreation(
      TypeSymbol user, TypeSymbol type, BeanConditions conditions) {
    return user.find(Expression.Creation.class)
        .filter(creation -> creation.type().simpleName().equals(type.declaration().name()))
        .filter(creation ->
            user.resolve(creation.type())
                .symbol()
                .orElse(type)
                .qualifiedName()
                .equals(type.qualifiedName()))
        .anyMatch(creation ->
            user.declaredMethods(method ->
                    method.hasAnnotation("Bean") && method.site().contains(creation.site()))
                .noneMatch(maker -> conditions.of(user).and(conditions.of(maker)) == Match.NO));
  }
}
