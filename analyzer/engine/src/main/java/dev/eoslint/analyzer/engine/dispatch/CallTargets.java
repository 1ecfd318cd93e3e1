package dev.eoslint.analyzer.engine.dispatch;

import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Resolves a call on a type of the analyzed project to its possible targets: the overload that fits
 * the arguments best, and the classes whose implementation a virtual call can run.
 */
public final class CallTargets {

  /** A file that names it can have methods that it does not name. */
  private static final String LOMBOK = "lombok";

  private final JavaProject project;
  private final List<LibrarySemantics> semantics;
  private final FrameworkModel framework;
  private final Map<TypeSymbol, Boolean> functional = new HashMap<>();
  private final Map<Question, List<TypeSymbol>> running = new HashMap<>();
  private final Map<TypeSymbol, List<TypeSymbol>> absent = new HashMap<>();
  private final Map<TypeSymbol, List<TypeSymbol>> rivals = new HashMap<>();

  public CallTargets(
      JavaProject project, List<LibrarySemantics> semantics, FrameworkModel framework) {
    this.framework = framework;
    this.project = project;
    this.semantics = semantics;
  }

  /** Returns the method of {@code type} that {@code call} means: the overload that fits best. */
  public Optional<MethodSymbol> choose(TypeSymbol type, EvaluatedCall call, State state) {
    return fitting(type, call, state).stream().findFirst();
  }

  /** Returns the methods of {@code type} that {@code call} can mean. */
  public static List<MethodSymbol> fitting(TypeSymbol type, EvaluatedCall call, State state) {
    return Overloads.best(type.methods(call.name(), call.arguments().size()), call, state);
  }

  /**
   * Returns the types whose code runs when {@code call} is made on some {@code type}.
   *
   * @param most how many of them to look for, since each has to be parsed
   */
  public List<TypeSymbol> runningTypes(TypeSymbol type, EvaluatedCall call, int most, State state) {
    return running.computeIfAbsent(
        new Question(type, choose(type, call, state), call.name(), call.arguments().size(), most),
        question -> findRunningTypes(type, call, state).limit(most).toList());
  }

  /** A method of a type; no declaration of it is in view where it comes from a library. */
  private record Question(
      TypeSymbol type, Optional<MethodSymbol> declared, String name, int arguments, int most) {}

  private Stream<TypeSymbol> findRunningTypes(TypeSymbol type, EvaluatedCall call, State state) {
    if (!isProvided(type)) {
      return implementations(type, call, state);
    }
    Optional<MethodSymbol> method = choose(type, call, state);
    if (hasBody(method)) {
      return Stream.of(type);
    }
    // A part of it that the library leaves to the project is declared in an interface of its own.
    return method
        .map(MethodSymbol::owner)
        .filter(owner -> !isProvided(owner))
        .map(owner -> implementations(owner, call, state))
        .orElseGet(Stream::empty);
  }

  /** Returns whether an object can be of just {@code type} and has code for {@code call}. */
  public boolean runs(TypeSymbol type, EvaluatedCall call, State state) {
    return isConcrete(type) && hasBody(choose(type, call, state));
  }

  /**
   * Returns whether an object of a library's interface can be a lambda, beside the library's own
   * {@code implementations}. That is how a library takes the application's handlers, and its own
   * classes then only decorate them. Where all implementations are anonymous, others can be lambdas
   * too.
   */
  public boolean mayBeLambda(TypeSymbol type, List<TypeSymbol> implementations) {
    return (Site.libraryOf(type.file().path()).isPresent()
            || implementations.stream().allMatch(each -> each.declaration().name().isEmpty()))
        && !implementations.isEmpty()
        && !implementations.contains(type)
        && implementations.stream().noneMatch(framework::manages)
        && functional.computeIfAbsent(type, this::isUsedAsFunction);
  }

  private boolean isUsedAsFunction(TypeSymbol type) {
    long abstractMethods =
        type.lineage().stream()
            .flatMap(each -> each.declaration().methods().stream())
            .filter(method -> method.body().isEmpty())
            .count();
    return type.isInterface()
        && abstractMethods == 1
        && (type.declaration().annotation("FunctionalInterface").isPresent()
            || project.filesReferringTo(type, file -> true).stream()
                .map(file -> project.contentOf(file))
                .anyMatch(text -> text.contains("->") || text.contains("::")));
  }

  /** Returns the classes that implement {@code type}, if there are several and each is one bean. */
  public List<TypeSymbol> rivalBeans(JavaType type) {
    return type.symbol().stream()
        .filter(own -> own.isInterface() || !isConcrete(own))
        .flatMap(own -> rivals.computeIfAbsent(own, this::findRivals).stream())
        .filter(each -> TypeArguments.fit(each, type))
        .toList();
  }

  private List<TypeSymbol> findRivals(TypeSymbol type) {
    Predicate<TypeSymbol> exists =
        each -> !each.isInterface() && isConcrete(each) && !framework.neverCreates(each);
    if (isProvided(type) || !project.subtypesOf(type).filter(exists).allMatch(framework::manages)) {
      return List.of();
    }
    List<TypeSymbol> all = project.subtypesOf(type).filter(exists).toList();
    return all.size() > 1 && project.anonymousSubtypesOf(type).findAny().isEmpty()
        ? all
        : List.of();
  }

  /** Returns the classes that implement an abstract type, and of which no object exists. */
  public List<TypeSymbol> neverCreated(TypeSymbol type) {
    return !type.isInterface() && isConcrete(type)
        ? List.of()
        : absent.computeIfAbsent(
            type, own -> project.subtypesOf(own).filter(framework::neverCreates).toList());
  }

  private boolean isProvided(TypeSymbol type) {
    return semantics.stream().anyMatch(each -> each.provides(type));
  }

  private Stream<TypeSymbol> implementations(TypeSymbol type, EvaluatedCall call, State state) {
    Predicate<TypeSymbol> runs = each -> runs(each, call, state) && !framework.neverCreates(each);
    Optional<TypeSymbol> first =
        hasBody(choose(type, call, state))
            ? Optional.of(type)
            : project.subtypesOf(type).filter(runs).findFirst();
    // The callbacks of an interface with named implementations are followed where they are passed.
    Stream<TypeSymbol> anonymous =
        Stream.of(type)
            .filter(own -> Site.libraryOf(own.file().path()).isEmpty())
            .filter(own -> first.isEmpty() || (!own.isInterface() && !first.get().equals(own)))
            .filter(own -> choose(own, call, state).isPresent())
            .flatMap(project::anonymousSubtypesOf)
            .filter(runs);
    if (first.isEmpty()) {
      return anonymous;
    }
    Predicate<TypeSymbol> overrides =
        runs.and(each -> choose(each, call, state).orElseThrow().owner().equals(each));
    // Classes that inherit the method still differ in what they hold, or in the steps of a
    // template.
    Predicate<TypeSymbol> differs =
        each ->
            framework.manages(each) || !isConcrete(choose(each, call, state).orElseThrow().owner());
    Stream<TypeSymbol> inheriting =
        Stream.of(type)
            .filter(declared -> !isConcrete(declared) || declared.isInterface())
            .flatMap(project::subtypesOf)
            .filter(runs.and(differs));
    Stream<TypeSymbol> overriding =
        project.subtypesMentioning(type, call.name(), LOMBOK).filter(overrides);
    return with(first.get(), Stream.concat(Stream.concat(overriding, inheriting), anonymous));
  }

  private static Stream<TypeSymbol> with(TypeSymbol first, Stream<TypeSymbol> others) {
    return Stream.concat(Stream.of(first), others).distinct();
  }

  private static boolean isConcrete(TypeSymbol type) {
    return !type.declaration().modifiers().contains("abstract");
  }

  private static boolean hasBody(Optional<MethodSymbol> method) {
    return method.flatMap(declared -> declared.declaration().body()).isPresent();
  }
}
