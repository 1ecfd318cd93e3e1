package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The context of the method that the suspect pass is walking: its variables with their abstract
 * values, the calls that led there, and the summary being collected.
 *
 * @param self the object whose code runs
 * @param locals the variables declared so far; a declaration or assignment changes it
 * @param path the calls that lead here
 * @param summary collects what the code does
 * @param answers whether the method or function returns a value
 */
record Scope(
    TypeSymbol type,
    Operand self,
    Map<String, Operand> locals,
    List<CallStep> path,
    Summary summary,
    boolean answers) {

  /** Returns the scope of a method whose object and arguments outlive the records. */
  static Scope of(MethodSymbol method, List<CallStep> path) {
    Operand lasting = Operand.of(Operand.Trait.LASTING);
    Operand self = lasting.typed(Optional.of(JavaType.of(method.owner())));
    Scope scope = new Scope(method.owner(), self, new HashMap<>(), path, new Summary(), false);
    method.declaration().parameters().forEach(each -> scope.declare(each, lasting));
    return scope;
  }

  /** Returns the scope of a statement whose summary is needed on its own. */
  Scope apart() {
    return new Scope(type, self, locals, path, new Summary(), answers);
  }

  /**
   * Returns the scope of a handler, through whose variables a failure can reach the code after it.
   */
  Scope ofHandler() {
    Map<String, Operand> captured = new HashMap<>();
    locals.forEach((name, value) ->
        captured.put(name, value.with(Operand.Trait.CAPTURED).without(Operand.Trait.OUTCOME)));
    return new Scope(type, self, captured, path, new Summary(), answers);
  }

  void declare(Variable variable, Operand value) {
    TypeName written = variable.type();
    boolean inferred = written.isInferred() || written.name().isEmpty();
    Operand typed = inferred ? value : value.typed(Optional.of(type.resolve(written)));
    locals.put(variable.name(), holdsRecords(written) ? typed.with(Operand.Trait.DATA) : typed);
  }

  private static boolean holdsRecords(TypeName type) {
    return LibraryName.RECORD_TYPE.matches(type.simpleName())
        || type.arguments().stream().anyMatch(Scope::holdsRecords);
  }

  /** Adds to what a local variable may hold, as when a statement or a builder is filled. */
  void fill(Expression target, Operand value) {
    if (target instanceof Expression.Name name && isLocal(name)) {
      locals.computeIfPresent(name.identifier(), (same, known) -> known.or(value));
    }
  }

  /** An outcome on a part, as on one of {@code job.files()}, is stored with the whole. */
  void mark(Expression part) {
    if (part instanceof Expression.Select select) {
      mark(select.scope());
    } else if (part instanceof Expression.Call getter) {
      getter.scope().ifPresent(this::mark);
    } else {
      fill(part, Operand.of(Operand.Trait.OUTCOME));
    }
  }

  /**
   * Returns whether a name means one of {@link #locals}, which keep the variables of closed blocks
   * too.
   */
  boolean isLocal(Expression.Name name) {
    return locals.containsKey(name.identifier())
        && new TypedExpression(name, type).field().isEmpty();
  }

  Operand local(String name) {
    return locals.getOrDefault(name, Operand.UNKNOWN);
  }

  Operand name(Expression.Name name) {
    return new TypedExpression(name, type)
        .field()
        .map(field -> field(self, field))
        .or(() -> Optional.ofNullable(locals.get(name.identifier())))
        .or(() -> className(name.identifier()))
        .orElse(Operand.UNKNOWN);
  }

  Operand select(Operand owner, Expression.Select select) {
    return owner
        .type()
        .flatMap(JavaType::symbol)
        .flatMap(new TypedExpression(select, type)::fieldIn)
        .map(field -> field(owner, field))
        .or(() ->
            select
                .dottedName()
                .filter(any -> owner.is(Operand.Trait.CLASS) || owner.equals(Operand.UNKNOWN))
                .flatMap(this::className))
        .orElseGet(() -> Operand.from(List.of(owner)));
  }

  private static Operand field(Operand owner, TypeSymbol.FieldSymbol field) {
    boolean isStatic = field.declaration().isStatic();
    return Operand.from(isStatic ? List.of() : List.of(owner))
        .typed(Optional.of(field.type()))
        .inside(isStatic ? Operand.of(Operand.Trait.LASTING) : owner, List.of(field));
  }

  private Optional<Operand> className(String written) {
    String last = Words.afterLastDot(written);
    return Character.isUpperCase(last.charAt(0)) && !last.equals(last.toUpperCase(Locale.ROOT))
        ? Optional.of(Operand.of(Operand.Trait.CLASS).typed(type.resolveName(written)))
        : Optional.empty();
  }
}
