package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates method calls into the model checker's intermediate representation. The interpreter's
 * recording tells whether a call entered project methods, which are translated too, or went to a
 * library.
 */
record Calls(Session session) {

  /** The interpreter's names for all objects of a kind; a declaration tells more. */
  private static final Set<String> VAGUE_TYPES =
      Set.of("", "java.lang.Object", "java.lang.String", "java.util.List", "java.util.Map");

  Op lower(Expression.Call call, Scope scope) {
    if (call.name().equals("addShutdownHook")) {
      return OpTrees.call(call.site(), "java.lang.Runtime", call.name(), null, List.of());
    }
    Optional<Expression> memoized =
        FixedSuppliers.valueOf(call, scope.type())
            .filter(value -> LazyGetters.isTimeless(value, scope.type()));
    if (memoized.isPresent()) {
      return InitialValues.holder(call.site(), session.expressions.lower(memoized.get(), scope));
    }
    Optional<Expression> holder = FixedSuppliers.askedBy(call).filter(it -> holdsClient(it, scope));
    if (holder.isPresent()) {
      return session.expressions.lower(holder.get(), scope);
    }
    Optional<Expression> memoizer =
        FixedSuppliers.askedBy(call)
            .filter(
                it -> fieldOf(it, scope).flatMap(new InitialValues(session)::memoized).isPresent());
    if (memoizer.isPresent()) {
      // The field starts as a holder of its value, also if a class of the project memoizes it.
      Op field = session.expressions.lower(memoizer.get(), scope);
      return OpTrees.call(call.site(), InitialValues.HOLDER, call.name(), field, List.of());
    }
    Optional<Visit> visit = session.recording.visit(call.site(), call.name(), scope.path());
    Optional<JavaType> type = call.scope().flatMap(each -> session.names.typeMeant(each, scope));
    Op receiver = null;
    if (call.scope().isEmpty()) {
      receiver = isOnSelf(call, visit, scope) ? new Op.Self() : null;
    } else if (type.isEmpty()) {
      receiver =
          new EnumTables(session)
              .withContent(session.expressions.lower(call.scope().get(), scope), call, scope);
      type = session.names.declaredType(call.scope().get(), scope);
    }
    List<Op> arguments = session.expressions.lowerAll(call.arguments(), scope);
    boolean endsInArray =
        !arguments.isEmpty() && isArray(call.arguments().get(arguments.size() - 1), scope);
    Op.Call written =
        OpTrees.call(call.site(), typeOf(visit, type), call.name(), receiver, arguments);
    return resolved(written, endsInArray, scope);
  }

  /**
   * A field with {@code new Lazy<>(() -> new KafkaConsumer<>(settings))} stands for its one client.
   * The search does not know the holder's state, and would make a new client at any call.
   */
  private static boolean holdsClient(Expression supplier, Scope scope) {
    Optional<FieldSymbol> field = fieldOf(supplier, scope);
    List<Expression> values = field.map(FixedSuppliers::valuesOf).orElseGet(List::of);
    return !values.isEmpty()
        && values.stream()
            .allMatch(value ->
                value instanceof Expression.Creation creation
                    && creation.body().isEmpty()
                    && isOfLibrary(field.orElseThrow().owner().resolve(creation.type())));
  }

  private static Optional<FieldSymbol> fieldOf(Expression code, Scope scope) {
    return code.variableName()
        .filter(name -> !scope.locals().containsKey(name))
        .flatMap(scope.type()::fieldInScope);
  }

  private static boolean isOfLibrary(JavaType type) {
    return type.symbol().isEmpty() && !type.name().startsWith("java.");
  }

  private static boolean isOnSelf(Expression.Call call, Optional<Visit> visit, Scope scope) {
    return visit.filter(Visit::isOnObject).isPresent()
        || scope
            .type()
            .enclosing()
            .flatMap(type -> type.methods(call.name(), call.arguments().size()).stream())
            .anyMatch(method -> !method.declaration().isStatic());
  }

  private boolean isArray(Expression argument, Scope scope) {
    return argument instanceof Expression.ArrayCreation
        || session
            .names
            .declaredType(argument, scope)
            .filter(type -> type.arrayDepth() > 0)
            .isPresent();
  }

  /** Returns what a call comes to: the project's methods that it entered, or a library's. */
  Op resolved(Op.Call written, boolean endsInArray, Scope scope) {
    Site site = written.site();
    Optional<Visit> visit = session.recording.visit(site, written.method(), scope.path());
    List<Routine> targets = visit.map(this::targets).orElseGet(List::of);
    if (targets.isEmpty()) {
      return library(written, scope);
    }
    MethodSymbol method = methods(visit.orElseThrow()).findFirst().orElseThrow();
    Op given = written.receiver();
    Op receiver =
        method.declaration().isStatic() ? Op.NOTHING : given == null ? new Op.Self() : given;
    List<Op> arguments = packed(method.declaration(), site, written.arguments(), endsInArray);
    Optional<Step> step = session.marks.stepAt(site, pathOf(visit, scope));
    Op.Invoke invoke = new Op.Invoke(site, receiver, arguments, targets);
    return step.isPresent() ? flushed(invoke, method, step.get()) : invoke;
  }

  /** The setter of a managed entity also writes to the database. */
  private static Op flushed(Op.Invoke call, MethodSymbol method, Step step) {
    Site site = call.site();
    List<Op> parts = new ArrayList<>();
    Op receiver = call.receiver();
    if (!(receiver instanceof Op.Local || receiver instanceof Op.Self)) {
      receiver = new Op.Local(Session.nameAt("receiver", site));
      parts.add(new Op.Assign(site, receiver, call.receiver(), false));
    }
    Op result = new Op.Local(Session.nameAt("result", site));
    parts.add(
        new Op.Assign(
            site, result, new Op.Invoke(site, receiver, call.arguments(), call.targets()), false));
    String type = method.owner().qualifiedName();
    parts.add(OpTrees.flush(site, type, receiver, step));
    parts.add(result);
    return OpTrees.block(parts);
  }

  static Stream<MethodSymbol> methods(Visit visit) {
    return Stream.concat(
        visit.entered().stream().flatMap(code -> code.method().stream()),
        visit.calledAgain().stream());
  }

  List<Routine> targets(Visit visit) {
    return Stream.concat(
            visit.entered().stream().map(session.routines::of),
            visit.calledAgain().stream().flatMap(each -> session.routines.running(each).stream()))
        .distinct()
        .toList();
  }

  /** Adds its step, and the code that ran during it, to a call that was not followed. */
  Op library(Op.Call written, Scope scope) {
    Site site = written.site();
    Optional<Visit> visit = session.recording.visit(site, written.method(), scope.path());
    List<Visit.Run> ran = visit.map(Visit::ran).orElseGet(List::of);
    List<Routine> callbacks =
        ran.stream()
            .map(Visit.Run::code)
            .filter(code -> !isWrittenIn(written, code))
            .map(session.routines::of)
            .distinct()
            .toList();
    List<AroundAdvice> advice =
        ran.stream()
            .map(run -> session.marks.within(site, run.added()))
            .filter(found -> !found.isEmpty())
            .findFirst()
            .orElseGet(() ->
                session.marks.within(site, List.of()).stream()
                    .filter(AroundAdvice.Fallback.class::isInstance)
                    .toList());
    return new Op.Call(
        site,
        written.type(),
        written.method(),
        written.receiver(),
        written.arguments(),
        session.marks.stepAt(site, pathOf(visit, scope)).orElse(null),
        callbacks,
        ran.stream().anyMatch(Visit.Run::elsewhere),
        advice);
  }

  private static boolean isWrittenIn(Op.Call call, Recording.Root code) {
    return call.arguments().stream()
        .anyMatch(each ->
            each instanceof Op.Function function && function.routine().site().equals(code.site()));
  }

  /** Facts are known under the path of the visit, which may only be close to that of the code. */
  static List<CallStep> pathOf(Optional<Visit> visit, Scope scope) {
    return visit.map(each -> each.frame().path()).orElse(scope.path());
  }

  static String typeOf(Optional<Visit> visit, Optional<JavaType> declared) {
    String seen = visit.map(Visit::type).orElse("");
    boolean vague = VAGUE_TYPES.contains(seen) || seen.contains(" ");
    return declared
        .map(JavaType::name)
        .filter(name -> vague && (seen.isEmpty() || name.contains(".")))
        .orElse(seen);
  }

  static List<Op> packed(Method method, Site site, List<Op> arguments, boolean endsInArray) {
    int fixed = method.parameters().size() - 1;
    if (!method.variableArity()
        || arguments.size() < fixed
        || (endsInArray && arguments.size() == fixed + 1)) {
      return arguments;
    }
    List<Op> all = new ArrayList<>(arguments.subList(0, fixed));
    all.add(
        OpTrees.call(
            site, LibraryHints.ARRAY, "of", null, arguments.subList(fixed, arguments.size())));
    return List.copyOf(all);
  }
}
