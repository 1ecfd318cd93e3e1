package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Translates {@code new} expressions, constructors and field initializers into the model checker's
 * intermediate representation, in the order in which the interpreter runs them.
 */
final class Constructors {
  private final Session session;
  private final Set<Object> running = new HashSet<>();

  Constructors(Session session) {
    this.session = session;
  }

  Op creation(Expression.Creation creation, Scope scope) {
    List<Op> arguments = session.expressions.lowerAll(creation.arguments(), scope);
    JavaType type = scope.type().resolve(creation.type());
    // An anonymous collection, such as a map that evicts, is a collection above all.
    if (creation.body().isPresent() && !LibraryTypes.isCollection(type.name())) {
      return object(scope.type().inner(creation.body().get()), creation.site(), arguments, scope);
    }
    return creation.body().filter(body -> !body.initialisers().isEmpty()).isPresent()
        ? filledByInitialiser(creation, scope)
        : of(type, creation.site(), arguments, scope);
  }

  /**
   * {@code new HashMap<>() {{ put("id", id); }}} is unknown data, made of the variables that it
   * names.
   */
  private static Op filledByInitialiser(Expression.Creation creation, Scope scope) {
    return new Op.Unknown(
        Session.nameAt("filled", creation.site()),
        References.locals(
            TreeWalk.find(Expression.Name.class, creation.body().orElseThrow())
                .map(Expression.Name::identifier)
                .filter(scope.locals()::containsKey)
                .toList()));
  }

  Op of(JavaType type, Site site, List<Op> arguments, Scope scope) {
    return type.symbol()
        .map(symbol -> object(symbol, site, arguments, scope))
        .orElseGet(() ->
            session.calls.library(
                OpTrees.call(site, type.name(), Method.CONSTRUCTOR, null, arguments), scope));
  }

  private Op object(TypeSymbol type, Site site, List<Op> arguments, Scope scope) {
    Set<String> types = new LinkedHashSet<>(List.of(type.qualifiedName()));
    types.addAll(type.superTypeNames());
    boolean captures = type.isLocal();
    return new Op.New(
        site,
        List.copyOf(types),
        packed(type, site, arguments),
        routine(type, site, arguments.size(), scope.path()),
        captures);
  }

  /** Lowers {@code this(...)} or {@code super(...)}. */
  Op chained(Statement.ConstructorCall call, Scope scope) {
    List<Op> arguments = session.expressions.lowerAll(call.arguments(), scope);
    Optional<TypeSymbol> target =
        call.toSuper() ? scope.type().superClass() : Optional.of(scope.type());
    if (target.isPresent()) {
      return on(target.get(), call.site(), arguments, scope.path());
    }
    return OpTrees.block(arguments);
  }

  private Op on(TypeSymbol type, Site site, List<Op> arguments, List<CallStep> path) {
    return new Op.Invoke(
        site,
        new Op.Self(),
        packed(type, site, arguments),
        List.of(routine(type, site, arguments.size(), path)));
  }

  private List<Op> packed(TypeSymbol type, Site site, List<Op> arguments) {
    return declared(type, site, arguments.size())
        .map(constructor -> Calls.packed(constructor, site, arguments, false))
        .orElse(arguments);
  }

  private Optional<Method> declared(TypeSymbol type, Site call, int count) {
    return session
        .recording
        .constructorAt(call)
        .filter(chosen -> chosen.owner().equals(type))
        .map(MethodSymbol::declaration)
        .filter(chosen -> chosen.accepts(count))
        .or(() -> type.declaration().methods(Method.CONSTRUCTOR, count).stream().findFirst());
  }

  private Routine routine(TypeSymbol type, Site call, int count, List<CallStep> path) {
    Optional<Method> declared = declared(type, call, count);
    Site site = declared.map(Method::nameSite).orElse(type.declaration().nameSite());
    List<CallStep> inside = new ArrayList<>(path);
    declared.ifPresent(
        each -> inside.add(new MethodSymbol(type, each).calledAt(site, TargetChoice.ONLY)));
    Scope scope = Scope.of(type, List.copyOf(inside));
    List<Variable> components = type.declaration().recordComponents();
    List<String> parameters =
        declared.isPresent() || components.size() == count
            ? Routines.declare(declared.map(Method::parameters).orElse(components), scope)
            : References.parameters(count);
    Routine routine = session.routines.open(site, Method.CONSTRUCTOR, parameters, scope);
    List<Object> key = List.of(type, site, count);
    List<Op> parts = new ArrayList<>();
    if (running.add(key)) {
      List<Statement> body =
          declared.flatMap(Method::body).map(Statement.Block::statements).orElseGet(List::of);
      boolean chains = !body.isEmpty() && body.get(0) instanceof Statement.ConstructorCall;
      if (chains) {
        parts.add(session.statements.lower(body.get(0), scope));
      } else {
        // An anonymous class hands its arguments to its super class.
        List<Op> passed = declared.isPresent() ? List.of() : References.locals(parameters);
        type.superClass()
            .filter(parent -> !parent.isInterface())
            .ifPresent(parent -> parts.add(on(parent, site, passed, path)));
      }
      if (!chains || ((Statement.ConstructorCall) body.get(0)).toSuper()) {
        initialise(type, parameters, Scope.of(type, path), parts);
      }
      parts.add(session.statements.lowerAll(body.subList(chains ? 1 : 0, body.size()), scope));
      running.remove(key);
    }
    return session.routines.finish(routine, OpTrees.block(parts), List.of());
  }

  private void initialise(TypeSymbol type, List<String> parameters, Scope scope, List<Op> parts) {
    TypeDeclaration declaration = type.declaration();
    List<Variable> components = declaration.recordComponents();
    for (int index = 0; index < Math.min(components.size(), parameters.size()); index++) {
      Variable field =
          declaration.field(components.get(index).name()).orElse(components.get(index));
      parts.add(store(type, field, new Op.Local(parameters.get(index))));
    }
    for (Variable field : declaration.fields()) {
      if (!field.isStatic() && components.isEmpty()) {
        new InitialValues(session)
            .memoized(new TypeSymbol.FieldSymbol(type, field))
            .or(() -> field.initialiser().map(value -> session.expressions.lower(value, scope)))
            .or(() -> field.isFinal() ? Optional.empty() : InitialValues.byDefault(field))
            .ifPresent(value -> parts.add(store(type, field, value)));
      }
    }
    declaration.initialisers().stream()
        .filter(block -> !block.isStatic())
        .forEach(block -> parts.add(session.statements.lower(block.body(), scope)));
  }

  private Op store(TypeSymbol type, Variable field, Op value) {
    Slot slot = session.names.slot(new FieldSymbol(type, field));
    return new Op.Assign(field.site(), new Op.Field(new Op.Self(), slot, null), value, false);
  }
}
