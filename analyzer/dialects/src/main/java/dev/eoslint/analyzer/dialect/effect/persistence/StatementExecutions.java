package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.mapper.MappedStatement;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Set;

/** What it means that a statement with a name is executed. */
public record StatementExecutions(EffectReporter reporter) {

  /** Returns what is known of a statement in a mapper file. */
  static Draft draftOf(MappedStatement statement) {
    Value texts = Value.oneOf(statement.texts().stream().map(Value::known).toList());
    return draftOf(AbstractValue.of(texts), statement.generatesKey());
  }

  static Draft draftOf(AbstractValue sql, boolean generatesKey) {
    Draft draft = Draft.empty();
    draft.sql(sql);
    if (generatesKey) {
      draft.mark(Draft.Mark.GENERATED_KEY);
    }
    return draft;
  }

  /** Returns {@code text}, of which nothing is known if it is a script with tags of MyBatis. */
  static AbstractValue withoutScript(AbstractValue text) {
    return text.text().filter(known -> known.contains("</")).isPresent()
        ? AbstractValue.opaque()
        : text;
  }

  /**
   * Notes that a statement is executed.
   *
   * @param call how people call it
   * @param result what the call gives back
   * @return the result, on which decisions can be recognised
   */
  AbstractValue execute(Draft draft, String call, AbstractValue result, Invocation invocation) {
    SqlWrite sql = TypedStatements.of(draft, invocation);
    reporter.happens(EffectKind.SQL, call, sql.describe(invocation), invocation);
    return sql.access(FailureDomain.RELATIONAL_DATABASE, call, result, reporter, invocation);
  }

  /** Gives the statement of a method its arguments, by position and by name. */
  static void bind(MethodSymbol method, Invocation call, Draft draft) {
    draft.parameters(call.arguments());
    List<Variable> parameters = method.declaration().parameters();
    for (int index = 0; index < parameters.size(); index++) {
      Variable parameter = parameters.get(index);
      String name =
          parameter.annotations().stream()
              .filter(it -> Set.of("Param", "Bind").contains(it.simpleName()))
              .flatMap(it -> ConstantTexts.in(it, method.owner(), "value").stream())
              .findFirst()
              .orElse(parameter.name());
      draft.parameter(CallObjects.constant(name), call.argumentOrOpaque(index));
    }
  }
}
