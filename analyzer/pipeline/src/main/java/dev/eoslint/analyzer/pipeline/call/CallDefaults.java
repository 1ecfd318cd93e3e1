package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.dialect.effect.catalogue.Unlisted;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.facts.Event.Risk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.OutwardCall;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what to assume about a call whose code is not seen, for the interpreter, the model
 * checker and the suspect pass alike. A call that gives record data to a client or collaborator,
 * such as {@code billing.charge(order)}, is work that must not be lost, whether or not its result
 * is used. Reading, building and converting data is none.
 */
public final class CallDefaults {

  private static final Set<String> WITHOUT_CODE =
      Set.of("AutoCloseable", "Cloneable", "Closeable", "Comparable", "Runnable", "Serializable");

  private final HarmlessLibraries harmless;
  private final Catalogue catalogue;
  private final Map<String, Boolean> understood = new HashMap<>();
  private final Map<String, Boolean> ofHarmlessLibrary = new HashMap<>();
  private final Map<String, Boolean> listed = new HashMap<>();

  public CallDefaults(HarmlessLibraries harmless, Catalogue catalogue) {
    this.harmless = harmless;
    this.catalogue = catalogue;
  }

  /** Returns what a call is taken to do; nothing if it is harmless. */
  public Optional<Risk> of(OutwardCall call) {
    if (isHarmless(call)) {
      return Optional.of(Risk.COMPUTES).filter(any -> call.getsData() && seemsToObserve(call));
    }
    return switch (unlisted(call).orElse(Unlisted.DOUBTFUL)) {
      case HARMLESS -> Optional.empty();
      case SEEMS_TO_READ -> Optional.of(Risk.EFFECT).filter(any -> isUnansweredQuery(call));
      case DOUBTFUL -> ofUnknownCode(call).filter(risk -> risk != Risk.COMPUTES || !isListed(call));
      case ACTS ->
          LibraryName.METHOD_OF_EVERY_OBJECT.matches(call.method())
              ? Optional.empty()
              : Optional.of(call.getsData() ? Risk.WORK : Risk.EFFECT);
    };
  }

  /** Returns whether the call logs, counts, or goes to a library without effects. */
  boolean isHarmless(OutwardCall call) {
    if (seemsToObserve(call)) {
      return !OperationName.of(call.method()).changes()
          || OperationName.of(call.method()).hasOnly(Guess.IN_MEMORY_VERB);
    }
    return call.type().map(JavaType::name).filter(this::isUnderstood).isPresent()
        || isReport(call)
        || call.type()
            .filter(type -> GeneratedData.isAccessedBy(type, call.method(), call.arguments()))
            .isPresent()
        || call.origin().filter(this::keepsHarmlessState).isPresent()
        || call.type()
            .or(call::origin)
            .flatMap(JavaType::symbol)
            .filter(own -> inheritsHarmless(own, call.method(), call.arguments()))
            .isPresent();
  }

  /** Returns whether only a name says that a call logs or counts. */
  boolean seemsToObserve(OutwardCall call) {
    return !ReportingMethods.contains(call.method())
        && call.type()
            .map(JavaType::name)
            .map(type ->
                isUnderstood(type)
                    && !type.endsWith("Exception")
                    && !ofHarmlessLibrary.computeIfAbsent(type, harmless::contains)
                    && call.guesser().matches(Guess.INSTRUMENTATION_TYPE, type))
            .orElseGet(() -> call.is(Guess.COUNTING_METHOD));
  }

  /** A call that gets record data and whose result is dropped is no read, whatever its name. */
  static boolean isUnansweredQuery(OutwardCall call) {
    return isMadeForEffect(call) && isQuery(call);
  }

  private static boolean isMadeForEffect(OutwardCall call) {
    return call.dropped() && call.getsData() && !call.onData() && !call.onBlank();
  }

  /**
   * What a library without effects keeps, such as a security context or a span, has none either.
   * The JDK also hands out clients and executors.
   */
  private boolean keepsHarmlessState(JavaType holder) {
    String name = holder.name();
    return holder.symbol().isEmpty()
        && isUnderstood(name)
        && !name.startsWith("java")
        && !LibraryName.FOLLOWED_LIBRARY.matches(name);
  }

  /** Returns whether a call whose result is used is work, should that result be waited for. */
  public boolean mayStartWork(OutwardCall call) {
    return of(call).equals(Optional.of(Risk.EFFECT))
        && call.type()
            .filter(type -> !call.guesser().matches(Guess.COMPUTING_TYPE, type.simpleName()))
            .isPresent()
        && !call.is(Guess.COMPUTING_METHOD);
  }

  /**
   * Returns whether a class has the method from a library without effects, as a generated parser
   * does.
   */
  boolean inheritsHarmless(TypeSymbol type, String method, int arguments) {
    List<JavaType> parents = libraryParentsOf(type);
    return type.declaration().kind() == TypeDeclaration.Kind.CLASS
        && !parents.isEmpty()
        && parents.stream()
            .map(JavaType::name)
            .allMatch(name -> isUnderstood(name) && !LibraryName.FOLLOWED_LIBRARY.matches(name))
        && type.methods(method, arguments).isEmpty();
  }

  /** Returns the supertypes outside the sources from which a method can be inherited. */
  static List<JavaType> libraryParentsOf(TypeSymbol type) {
    return type.allSuperTypes()
        .filter(parent -> parent.symbol().isEmpty() && !WITHOUT_CODE.contains(parent.simpleName()))
        .distinct()
        .toList();
  }

  /** Returns whether the tables of effects describe the type of the call. */
  public boolean isListed(OutwardCall call) {
    return call.type()
        .map(JavaType::name)
        .filter(
            type -> listed.computeIfAbsent(type, catalogue::knows) && !catalogue.isDeclared(type))
        .isPresent();
  }

  /** Returns whether a row of the tables says that the call reaches another system. */
  public boolean isListedToAct(OutwardCall call) {
    return unlisted(call).equals(Optional.of(Unlisted.ACTS))
        && !LibraryName.METHOD_OF_EVERY_OBJECT.matches(call.method());
  }

  Optional<Unlisted> unlisted(OutwardCall call) {
    return call.type()
        .filter(type -> isListed(call))
        .map(type -> Unlisted.of(catalogue, type.name(), call.method(), call.arguments()));
  }

  private Optional<Risk> ofUnknownCode(OutwardCall call) {
    if (LibraryName.METHOD_OF_EVERY_OBJECT.matches(call.method()) || isBuilding(call)) {
      return Optional.empty();
    }
    return call.type().isEmpty() ? onUnknownType(call) : onKnownType(call);
  }

  /** The receiver is the result of another call, which was weighed on its own. */
  private static Optional<Risk> onUnknownType(OutwardCall call) {
    String method = call.method();
    boolean handsOver = call.getsData() && !call.onData();
    if (handsOver
        && (call.is(Guess.CONTAINER_WRITE) || LibraryMethod.COMPUTES.has("value", method))) {
      return Optional.of(Risk.EFFECT_IF_DROPPED);
    } else if (call.is(Guess.CONTAINER_METHOD)
        || (isAccessor(method, call.guesser()) && !isUnansweredQuery(call))
        || (call.onData() && call.is(Guess.CONFIGURING_METHOD))) {
      return Optional.empty();
    }
    return Optional.of(handsOver ? Risk.EFFECT : Risk.EFFECT_IF_DROPPED);
  }

  private Optional<Risk> onKnownType(OutwardCall call) {
    String method = call.method();
    if (!isUnansweredQuery(call)
        && (isAccessor(method, call.guesser())
            || isQuery(call)
            || (call.is(Guess.CONFIGURING_METHOD) && call.arguments() <= 1))) {
      return ofAccessor(call);
    } else if (call.onBlank() && call.is(Guess.REQUEST_FILLING_METHOD)) {
      // A request or a document that is being filled knows no other system.
      return Optional.of(Risk.COMPUTES);
    } else if (call.arguments() == 0 && call.is(Guess.ROW_SAVING_METHOD)) {
      // An active record saves what it holds.
      return Optional.of(Risk.EFFECT);
    } else if (!call.getsData() || fillsOwnCollection(call)) {
      return Optional.of(Risk.EFFECT_IF_DROPPED);
    }
    JavaType type = call.type().orElseThrow();
    boolean collaborator =
        ((call.onCollaborator() && !call.onData()) || isAbstract(call))
            && !type.name().startsWith("java.")
            && !call.is(Guess.COMPUTING_METHOD)
            && !call.guesser().matches(Guess.COMPUTING_TYPE, type.simpleName());
    return Optional.of(collaborator ? Risk.WORK : Risk.EFFECT);
  }

  /** A validator throws and a mapper fills its argument, which explains a dropped result. */
  private Optional<Risk> ofAccessor(OutwardCall call) {
    if (isMadeForEffect(call)
        && call.onCollaborator()
        && !isListed(call)
        && call.type()
            .filter(type -> call.guesser().matches(Guess.COMPUTING_TYPE, type.simpleName()))
            .isEmpty()) {
      return Optional.of(call.is(Guess.VALIDATING_METHOD) ? Risk.EFFECT_IF_DROPPED : Risk.EFFECT);
    }
    return Optional.of(Risk.COMPUTES).filter(any -> !call.onData() && call.arguments() > 0);
  }

  /** A handler of the project can come out of a registry, by a key that the record holds. */
  private static boolean isAbstract(OutwardCall call) {
    return call.type().flatMap(JavaType::symbol).stream()
        .filter(own -> own.declaration().site().library().isEmpty())
        .flatMap(own -> own.methods(call.method(), call.arguments()).stream().limit(1))
        .anyMatch(method -> method.declaration().body().isEmpty());
  }

  /** As in {@code put} on a class of the project that extends {@code HashMap}. */
  private boolean fillsOwnCollection(OutwardCall call) {
    List<JavaType> parents =
        call.type().flatMap(JavaType::symbol).map(CallDefaults::libraryParentsOf).orElse(List.of());
    return call.is(Guess.CONTAINER_WRITE)
        && !parents.isEmpty()
        && parents.stream().map(JavaType::name).allMatch(this::isUnderstood);
  }

  /** Returns whether a class of the project has the method from a collection or a counter. */
  boolean changesOwnObject(OutwardCall call) {
    List<JavaType> parents =
        call.type().flatMap(JavaType::symbol).map(CallDefaults::libraryParentsOf).orElse(List.of());
    return fillsOwnCollection(call)
        || (!parents.isEmpty()
            && parents.stream()
                .map(JavaType::name)
                .allMatch(name -> name.startsWith("java.util.") && isUnderstood(name))
            && !isAbstract(call)
            && call.type().flatMap(JavaType::symbol).filter(TypeSymbol::isInterface).isEmpty());
  }

  /** Returns whether a call is named like a write of rows. Files and blobs are stored too. */
  boolean savesRows(OutwardCall call) {
    return call.is(Guess.ROW_SAVING_METHOD)
        && (call.arguments() == 0 || !call.is(Guess.FILE_STORING_METHOD))
        && call.type().filter(type -> type.symbol().isEmpty() || call.arguments() == 0).isPresent()
        && !isListed(call)
        && of(call).filter(risk -> risk.isWork(true)).isPresent();
  }

  public static boolean isQuery(OutwardCall call) {
    return isQuery(call.method(), call.guesser());
  }

  static boolean isQuery(String method, Guesser guesser) {
    return (guesser.matches(Guess.READING_METHOD, method)
            || guesser.matches(Guess.QUERY_METHOD, method))
        && !alsoChanges(method);
  }

  /** Returns whether a method is named for reading, converting or computing something. */
  static boolean answers(String method, Guesser guesser) {
    return isAccessor(method, guesser)
        || isQuery(method, guesser)
        || LibraryName.METHOD_OF_EVERY_OBJECT.matches(method)
        || guesser.matches(Guess.BUILDER_FACTORY, method);
  }

  private static boolean isAccessor(String method, Guesser guesser) {
    return (guesser.matches(Guess.READING_METHOD, method)
            || guesser.matches(Guess.CONVERTING_METHOD, method))
        && !alsoChanges(method);
  }

  private static boolean alsoChanges(String method) {
    return (method.contains("And") || method.contains("Or"))
        && OperationName.of(method).hasSecondVerb();
  }

  boolean isUnderstood(String type) {
    return understood.computeIfAbsent(
        type,
        name ->
            harmless.contains(name)
                || name.endsWith("Exception")
                || Guess.INSTRUMENTATION_TYPE.matches(name));
  }

  private static boolean isReport(OutwardCall call) {
    return call.method().equals("printStackTrace")
        || (call.arguments() <= 1 && call.guesser().matches(Guess.STREAM_ENDING_CALL, call.name()))
        || (Reporting.isReport(call.method())
            && call.type()
                .filter(type -> !call.guesser().matches(Guess.LOGGER_TYPE, type.simpleName()))
                .isEmpty());
  }

  private static boolean isBuilding(OutwardCall call) {
    return call.is(Guess.BUILDER_FACTORY)
        || (call.type()
                .filter(type -> call.guesser().matches(Guess.BUILDER_TYPE, type.simpleName()))
                .isPresent()
            && !(call.onCollaborator() && isMadeForEffect(call)));
  }
}
