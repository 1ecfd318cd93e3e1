package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.OwnHelpers;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.query.VariableUses;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks, from syntax, whether a method or lambda uses the result of a call only in <em>plain</em>
 * ways that path conditions can track. These are: comparing it with a constant, switching on it,
 * and returning, logging or dropping it, directly or through a local variable. Any other use may
 * react to the result in a way that the interpreter misses.
 */
final class ResultUses {

  private static final Set<String> NAMING = Set.of("name", "toString");

  private final TypeSymbol type;

  /** Whether a {@code return} goes back to the caller of a method. */
  private final boolean ofMethod;

  private final VariableUses variables = new VariableUses();
  private final ConstantChoices choices;
  private final Set<Site> plain = new HashSet<>();

  /** The local variables that are {@code () -> x} for another one. */
  private final Set<String> suppliers = new HashSet<>();

  private ResultUses(TypeSymbol type, boolean ofMethod) {
    this.type = type;
    this.ofMethod = ofMethod;
    this.choices = new ConstantChoices(type);
  }

  /**
   * Returns whether {@code part}, in the code of {@code type}, is a call whose result is used
   * plainly, or the target of an assignment to a local variable that is.
   */
  static boolean isPlain(Site part, TypeSymbol type) {
    Set<Site> found = new HashSet<>();
    TypeDeclaration declaration = type.declaration();
    Stream.concat(
            declaration.methods().stream().flatMap(method -> method.body().stream()),
            declaration.initialisers().stream().map(TypeDeclaration.Initialiser::body))
        .filter(body -> body.site().contains(part))
        .forEach(body -> add(body, type, found));
    for (Variable field : declaration.fields()) {
      ResultUses uses = new ResultUses(type, false);
      field.initialiser().filter(value -> value.site().contains(part)).ifPresent(uses::other);
      found.addAll(uses.plainUses());
    }
    return found.contains(part);
  }

  private static void add(Statement.Block body, TypeSymbol type, Set<Site> found) {
    ResultUses uses = new ResultUses(type, true);
    uses.visit(body);
    found.addAll(uses.plainUses());
  }

  private Set<Site> plainUses() {
    Set<Site> all = new HashSet<>(plain);
    all.addAll(variables.plainlyHeld());
    return all;
  }

  private void visit(Statement statement) {
    if (statement instanceof Statement.Block block) {
      block.statements().forEach(this::visit);
    } else if (statement instanceof Statement.ExpressionStatement expression) {
      perform(expression.expression());
    } else if (statement instanceof Statement.LocalVariables declared) {
      declared.variables().forEach(this::declare);
    } else if (statement instanceof Statement.If decision) {
      condition(decision.condition());
      visit(decision.whenTrue());
      decision.whenFalse().ifPresent(this::visit);
    } else if (statement instanceof Statement.Loop loop) {
      loop.initialisers().forEach(this::visit);
      loop.condition().ifPresent(this::condition);
      loop.iterable().ifPresent(this::other);
      visit(loop.body());
      loop.updates().forEach(this::perform);
    } else if (statement instanceof Statement.Try attempt) {
      attempt.resources().forEach(this::visit);
      visit(attempt.body());
      attempt.handlers().forEach(handler -> visit(handler.body()));
      attempt.finallyBlock().ifPresent(this::visit);
    } else {
      visitRest(statement);
    }
  }

  private void visitRest(Statement statement) {
    if (statement instanceof Statement.Return result) {
      result.value().ifPresent(this::give);
    } else if (statement instanceof Statement.Throw thrown) {
      other(thrown.exception());
    } else if (statement instanceof Statement.Yield yield) {
      other(yield.value());
    } else if (statement instanceof Statement.Labeled labeled) {
      visit(labeled.body());
    } else if (statement instanceof Statement.Synchronized guarded) {
      other(guarded.lock());
      visit(guarded.body());
    } else if (statement instanceof Statement.LocalType local) {
      capture(local.declaration());
    } else if (statement instanceof Statement.ConstructorCall call) {
      call.arguments().forEach(this::other);
    }
  }

  private void declare(Variable variable) {
    variables.declare(variable.name());
    Optional<Expression> supplied =
        variable
            .initialiser()
            .flatMap(FixedSuppliers::resultOf)
            .filter(value -> value.simpleName().filter(variables::declares).isPresent());
    supplied.ifPresent(any -> suppliers.add(variable.name()));
    supplied.or(variable::initialiser).ifPresent(value -> hold(value, variable.name()));
  }

  /** Returns the variable that {@code value} reads, itself or as a supplier. */
  private Optional<String> variableIn(Expression value) {
    return value
        .simpleName()
        .or(() ->
            FixedSuppliers.askedBy(value)
                .flatMap(Expression::simpleName)
                .filter(suppliers::contains));
  }

  /** An expression whose value nothing takes. */
  private void perform(Expression expression) {
    if (expression instanceof Expression.Call call && Reporting.isReport(call.name())) {
      call.scope().ifPresent(this::other);
      call.arguments().forEach(this::report);
    } else if (expression instanceof Expression.Call call) {
      plain.add(call.site());
      parts(call);
    } else if (expression instanceof Expression.Switch choice) {
      subject(choice.selector());
      choice.cases().forEach(this::take);
    } else if (expression instanceof Expression.Assignment assignment
        && assignment.operator().equals("=")
        && assignment.target() instanceof Expression.Name target) {
      variables.mention(target.identifier());
      variables.hold(target.site(), target.identifier());
      hold(assignment.value(), target.identifier());
    } else {
      other(expression);
    }
  }

  /** What a case of a statement evaluates is dropped. */
  private void take(Expression.Case taken) {
    if (taken.arrow()
        && taken.body().size() == 1
        && taken.body().get(0) instanceof Statement.Yield only) {
      perform(only.value());
    } else {
      taken.body().forEach(this::visit);
    }
  }

  /** Visits a value that only goes into a log message. */
  private void report(Expression value) {
    if (variableIn(value).isPresent()) {
      variableIn(value).ifPresent(variables::mention);
    } else if (value instanceof Expression.Binary sum && sum.operator().equals("+")) {
      report(sum.left());
      report(sum.right());
    } else if (value instanceof Expression.Call call
        && call.arguments().isEmpty()
        && NAMING.contains(call.name())
        && call.scope().filter(Expression.Name.class::isInstance).isPresent()) {
      report(call.scope().get());
    } else {
      other(value);
    }
  }

  /** A value that the method returns. */
  private void give(Expression value) {
    if (!ofMethod) {
      other(value);
    } else if (!comparison(value) && !chosen(value)) {
      subject(value);
    }
  }

  /** A value that {@code variable} holds from here on. */
  private void hold(Expression value, String variable) {
    Optional<Comparison> comparison = Comparison.in(unnegated(value), type);
    Expression source = comparison.map(Comparison::subject).orElse(value);
    if (value instanceof Expression.Switch choice && choices.areIn(choice)) {
      source = choice.selector();
      bodies(choice);
    } else if (value instanceof Expression.Conditional choice && choices.areIn(choice)) {
      hold(choice.condition(), variable);
      return;
    }
    if (source instanceof Expression.Call wrapper) {
      Optional<Expression> passed = OwnHelpers.resultPassedThrough(wrapper, type);
      passed.ifPresent(any -> variables.hold(wrapper.site(), variable));
      source = passed.orElse(source);
    }
    Optional<String> other = variableIn(source);
    if (other.isPresent()) {
      variables.copy(/* variable= */ other.get(), /* holder= */ variable);
    } else if (source instanceof Expression.Call call) {
      variables.hold(call.site(), variable);
      parts(call);
    } else {
      other(source);
    }
  }

  private void condition(Expression condition) {
    if (condition instanceof Expression.Unary unary && unary.operator().equals("!")) {
      condition(unary.operand());
    } else if (condition instanceof Expression.Binary binary && binary.isLogical()) {
      condition(binary.left());
      condition(binary.right());
    } else if (condition instanceof Expression.Name name) {
      variables.mention(name.identifier());
    } else if (!comparison(condition)) {
      other(condition);
    }
  }

  private boolean comparison(Expression condition) {
    Optional<Comparison> comparison = Comparison.in(unnegated(condition), type);
    comparison.ifPresent(each -> subject(each.subject()));
    return comparison.isPresent();
  }

  private boolean chosen(Expression value) {
    if (value instanceof Expression.Switch choice && choices.areIn(choice)) {
      subject(choice.selector());
      bodies(choice);
      return true;
    } else if (value instanceof Expression.Conditional choice && choices.areIn(choice)) {
      condition(choice.condition());
      return true;
    }
    return false;
  }

  private static Expression unnegated(Expression value) {
    return value instanceof Expression.Unary unary && unary.operator().equals("!")
        ? unary.operand()
        : value;
  }

  /** Visits an expression that is tested in a way that path conditions track. */
  private void subject(Expression value) {
    if (variableIn(value).isPresent()) {
      variableIn(value).ifPresent(variables::mention);
    } else if (value instanceof Expression.Call call) {
      plain.add(call.site());
      parts(call);
    } else {
      other(value);
    }
  }

  /** Visits an expression whose operands are not used plainly. */
  private void other(Expression expression) {
    if (expression instanceof Expression.Name name) {
      variables.useOtherwise(name.identifier());
    } else if (expression instanceof Expression.Lambda lambda) {
      capture(lambda);
    } else if (expression instanceof Expression.Switch choice) {
      other(choice.selector());
      bodies(choice);
    } else if (expression instanceof Expression.Creation creation) {
      creation.arguments().forEach(this::other);
      creation.body().ifPresent(this::capture);
    } else {
      TreeParts.of(expression).forEach(this::other);
    }
  }

  private void parts(Expression.Call call) {
    TreeParts.of(call).forEach(this::other);
  }

  private void bodies(Expression.Switch choice) {
    choice.cases().forEach(each -> each.body().forEach(this::visit));
  }

  private void capture(Expression.Lambda lambda) {
    ResultUses inner = new ResultUses(type, false);
    if (lambda.body() instanceof Statement.ExpressionStatement only) {
      inner.other(only.expression());
    } else {
      inner.visit(lambda.body());
    }
    plain.addAll(inner.plainUses());
    variables.capturedBy(inner.variables);
  }

  /** The code of a class of its own sees the variables around it. */
  private void capture(TypeDeclaration declaration) {
    TreeWalk.find(Expression.Name.class, declaration)
        .forEach(name -> variables.useOtherwise(name.identifier()));
  }
}
