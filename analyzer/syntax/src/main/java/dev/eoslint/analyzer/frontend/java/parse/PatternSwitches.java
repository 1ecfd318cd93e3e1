package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.ast.expr.PatternExpr;
import com.github.javaparser.ast.expr.RecordPatternExpr;
import com.github.javaparser.ast.stmt.SwitchEntry;
import com.github.javaparser.ast.stmt.SwitchStmt;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a switch with patterns as a chain of type tests, so that no later pass needs to know
 * patterns. The chain is the only case of a switch, which {@code break} and {@code yield} leave.
 */
record PatternSwitches(Conversion conversion) {

  static boolean hasPatterns(List<SwitchEntry> entries) {
    return entries.stream().anyMatch(entry -> patternOf(entry).isPresent());
  }

  Expression.Switch read(Site site, Expression selector, List<SwitchEntry> entries) {
    Expression selected = selector instanceof Expression.Name ? selector : hidden(selector.site());
    List<Statement> chain = List.of();
    for (int index = entries.size() - 1; index >= 0; index--) {
      chain = arm(entries.subList(index, entries.size()), selected, chain);
    }
    List<Statement> body = new ArrayList<>(chain);
    Expression written = selector;
    if (!(selector instanceof Expression.Name)) {
      TypeName inferred = new TypeName(selector.site(), "var", List.of(), 0);
      body.add(0, declaration(variable(hidden(selector.site()), inferred), selector));
      written = new Expression.Literal(site, Expression.LiteralKind.INT, "0");
    }
    return new Expression.Switch(
        site, written, List.of(new Expression.Case(site, List.of(), true, true, body)));
  }

  /**
   * Returns the first of {@code entries}, with the {@code rest} of the chain as its alternative.
   * Such a switch is exhaustive, so its last entry needs no test.
   */
  private List<Statement> arm(
      List<SwitchEntry> entries, Expression selected, List<Statement> rest) {
    SwitchEntry entry = entries.get(0);
    Site site = conversion.site(entry);
    List<Statement> body = bodyOf(entries);
    if (entry.isDefault() || entry.getLabels().isEmpty()) {
      return body;
    }
    List<Statement> matched = new ArrayList<>();
    List<Expression> conditions = new ArrayList<>();
    Optional<PatternExpr> pattern = patternOf(entry);
    if (pattern.isPresent()) {
      // If no later entry has the type, its components can only match.
      boolean refutable =
          entries.stream()
              .skip(1)
              .anyMatch(later ->
                  later.isDefault()
                      || later.getLabels().isEmpty()
                      || hasType(later, pattern.get()));
      unpack(pattern.get(), refutable, matched, conditions);
    }
    entry.getGuard().ifPresent(guard -> conditions.add(conversion.expressions().read(guard)));
    if (entries.size() == 1) {
      pattern.ifPresent(each -> matched.add(0, declaration(variableOf(each), selected)));
      return joined(matched, body);
    }
    Expression test = matches(entry, selected);
    if (conditions.isEmpty()) {
      return List.of(
          new Statement.If(
              site, test, block(site, joined(matched, body)), Optional.of(block(site, rest))));
    }
    Statement guarded =
        block(site, joined(body, List.of(new Statement.Break(site, Optional.empty()))));
    for (int index = conditions.size() - 1; index >= 0; index--) {
      guarded = new Statement.If(site, conditions.get(index), guarded, Optional.empty());
    }
    matched.add(guarded);
    return joined(
        List.of(new Statement.If(site, test, block(site, matched), Optional.empty())), rest);
  }

  /**
   * Declares the components of a record pattern, and adds the tests of those that may not match.
   */
  private void unpack(
      PatternExpr pattern, boolean refutable, List<Statement> locals, List<Expression> conditions) {
    if (!(pattern instanceof RecordPatternExpr record)) {
      return;
    }
    for (int index = 0; index < record.getPatternList().size(); index++) {
      var component = record.getPatternList().get(index);
      if (component instanceof PatternExpr part) {
        Expression value = component(record, index);
        Variable variable = variableOf(part);
        locals.add(declaration(variable, value));
        if (refutable && mayBeSubtype(variable.type())) {
          conditions.add(test(part, new Expression.Name(variable.site(), variable.name())));
        }
        unpack(part, refutable, locals, conditions);
      }
    }
  }

  /** A component of type {@code Object} can be tested for any class. */
  private static boolean mayBeSubtype(TypeName type) {
    return !type.name().matches("[a-z]+");
  }

  /**
   * Reads {@code value instanceof Point(int x, int y)}. Whether a component matches is left open
   * where its type test fails, since its declared type also matches {@code null}.
   */
  Expression deconstruction(PatternExpr pattern, Expression value) {
    Expression all = test(pattern, value);
    if (pattern instanceof RecordPatternExpr record) {
      for (int index = 0; index < record.getPatternList().size(); index++) {
        if (record.getPatternList().get(index) instanceof PatternExpr part) {
          Site site = conversion.site(part);
          Expression matches = deconstruction(part, component(record, index));
          all =
              new Expression.Binary(
                  site,
                  "&&",
                  all,
                  part instanceof RecordPatternExpr
                      ? matches
                      : new Expression.Binary(
                          site, "||", matches, new Expression.Unsupported(site)));
        }
      }
    }
    return all;
  }

  private Expression component(RecordPatternExpr record, int index) {
    return new Expression.Call(
        conversion.site(record.getPatternList().get(index)),
        Optional.of(hidden(conversion.site(record))),
        Expression.Call.COMPONENT + index,
        List.of());
  }

  /** An entry with a colon runs on into the next ones, up to a jump. */
  private List<Statement> bodyOf(List<SwitchEntry> entries) {
    List<Statement> body = new ArrayList<>();
    for (SwitchEntry entry : entries) {
      boolean yields =
          entry.getType() == SwitchEntry.Type.EXPRESSION
              && entry.getParentNode().filter(SwitchStmt.class::isInstance).isEmpty();
      for (var written : entry.getStatements()) {
        Statement statement = conversion.statements().read(written);
        body.add(
            yields && statement instanceof Statement.ExpressionStatement value
                ? new Statement.Yield(value.site(), value.expression())
                : statement);
      }
      if (entry.getType() != SwitchEntry.Type.STATEMENT_GROUP
          || entry.getStatements().stream()
              .anyMatch(each ->
                  each.isBreakStmt()
                      || each.isYieldStmt()
                      || each.isReturnStmt()
                      || each.isThrowStmt())) {
        break;
      }
    }
    return body;
  }

  private Expression matches(SwitchEntry entry, Expression selected) {
    return entry.getLabels().stream()
        .<Expression>map(label ->
            label instanceof PatternExpr pattern
                ? test(pattern, selected)
                : new Expression.Binary(
                    conversion.site(label), "==", selected, conversion.expressions().read(label)))
        .reduce((left, right) -> new Expression.Binary(conversion.site(entry), "||", left, right))
        .orElseThrow();
  }

  private Expression test(PatternExpr pattern, Expression operand) {
    Variable binding = variableOf(pattern);
    return new Expression.InstanceOf(binding.site(), operand, binding.type(), Optional.of(binding));
  }

  private Variable variableOf(PatternExpr pattern) {
    Site site = conversion.site(pattern);
    return variable(
        pattern.isTypePatternExpr()
            ? new Expression.Name(site, pattern.asTypePatternExpr().getNameAsString())
            : hidden(site),
        conversion.types().read(pattern.getType()));
  }

  private static Optional<PatternExpr> patternOf(SwitchEntry entry) {
    return entry.getLabels().stream()
        .filter(PatternExpr.class::isInstance)
        .map(PatternExpr.class::cast)
        .findFirst();
  }

  private static boolean hasType(SwitchEntry entry, PatternExpr pattern) {
    return patternOf(entry).filter(own -> own.getType().equals(pattern.getType())).isPresent();
  }

  /** Returns a name that hides no variable of the source. */
  private static Expression.Name hidden(Site site) {
    return new Expression.Name(site, "matched#" + site.startLine() + "#" + site.startColumn());
  }

  private static Variable variable(Expression.Name name, TypeName type) {
    return new Variable(
        name.site(), name.identifier(), type, Optional.empty(), Set.of(), List.of());
  }

  private static Statement declaration(Variable variable, Expression value) {
    Site site = variable.site();
    Expression narrowed =
        variable.type().isInferred() ? value : new Expression.Cast(site, variable.type(), value);
    return new Statement.LocalVariables(
        site,
        List.of(
            new Variable(
                site,
                variable.name(),
                variable.type(),
                Optional.of(narrowed),
                Set.of(),
                List.of())));
  }

  private static Statement block(Site site, List<Statement> statements) {
    return new Statement.Block(site, statements);
  }

  private static List<Statement> joined(List<Statement> first, List<Statement> second) {
    List<Statement> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
