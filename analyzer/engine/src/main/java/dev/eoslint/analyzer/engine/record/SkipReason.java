package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SecretNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The explanation for users of why a branch never ran: the condition or {@code switch} selector
 * that excluded it, and the constant values that decided it.
 *
 * @param site the condition, or the selector of a switch
 * @param text a clause without line numbers, such as {@code 'retries > 0' is false ('retries' is
 *     0)}
 * @param values those that decided it
 */
public record SkipReason(Site site, String text, List<Value> values) {

  private static final int LONGEST_VALUE = 60;

  static SkipReason ofCondition(Expression condition, PipelineLog log) {
    List<Value> values = new ArrayList<>();
    List<String> clauses = new ArrayList<>();
    for (Expression test : deciding(condition, log)) {
      List<String> operands = new ArrayList<>();
      if (!namesSecret(test)) {
        TreeParts.of(test).forEach(part -> addOperands(part, test.site(), log, operands, values));
      }
      if (operands.isEmpty()) {
        values.addAll(log.constants(test.site(), test.site()));
      }
      clauses.add(
          "'%s' is %s%s"
              .formatted(
                  written(test),
                  log.outcome(test.site()).orElseThrow(),
                  operands.isEmpty() ? "" : " (" + String.join(", ", operands) + ")"));
    }
    return new SkipReason(condition.site(), String.join(" and ", clauses), List.copyOf(values));
  }

  static SkipReason ofSwitch(Expression selector, PipelineLog log) {
    List<Value> values =
        namesSecret(selector) ? List.of() : log.constants(selector.site(), selector.site());
    return new SkipReason(
        selector.site(),
        values.isEmpty()
            ? "'%s' always selects another case".formatted(written(selector))
            : clause(selector, values),
        values);
  }

  /** Returns the parts of a decided condition that give it its outcome. */
  private static List<Expression> deciding(Expression condition, PipelineLog log) {
    boolean negates = condition instanceof Expression.Unary not && not.operator().equals("!");
    if (!negates && !(condition instanceof Expression.Binary binary && binary.isLogical())) {
      return List.of(condition);
    }
    Optional<Boolean> needed = log.outcome(condition.site()).map(whole -> whole != negates);
    List<Expression> parts =
        TreeParts.of(condition).stream()
            .filter(part -> log.outcome(part.site()).equals(needed))
            .flatMap(part -> deciding(part, log).stream())
            .toList();
    return parts.isEmpty() ? List.of(condition) : parts;
  }

  private static void addOperands(
      Expression code, Site test, PipelineLog log, List<String> clauses, List<Value> values) {
    List<Value> constants = log.constants(test, code.site());
    if (constants.isEmpty() || (code.lastName().isEmpty() && !(code instanceof Expression.Call))) {
      TreeParts.of(code).forEach(part -> addOperands(part, test, log, clauses, values));
    } else if (!constants.get(0).text().equals(code.lastName())) {
      // The constant of an enum says its value itself.
      clauses.add(clause(code, constants));
      values.addAll(constants);
    }
  }

  private static String clause(Expression code, List<Value> values) {
    return "'%s' is %s"
        .formatted(
            written(code),
            values.stream()
                .map(Value::display)
                .map(text -> text.matches("true|false|null|-?\\d+") ? text : quoted(text))
                .collect(Collectors.joining(" or ")));
  }

  /** A long text is left out and not cut, since the start of a secret would escape its mask. */
  private static String quoted(String text) {
    return '"'
        + (text.length() > LONGEST_VALUE || text.chars().anyMatch(Character::isISOControl)
            ? "…"
            : text)
        + '"';
  }

  private static boolean namesSecret(Expression code) {
    return (code instanceof Expression.Call call ? Optional.of(call.name()) : code.lastName())
            .filter(SecretNames::isSecret)
            .isPresent()
        || TreeParts.of(code).stream().anyMatch(SkipReason::namesSecret);
  }

  /** It comes from the tree, so that reformatting the code changes no committed map. */
  private static String written(Expression code) {
    return written(code, namesSecret(code));
  }

  private static String written(Expression code, boolean secret) {
    List<String> parts =
        TreeParts.of(code).stream()
            .map(part ->
                (part instanceof Expression.Binary ? "(%s)" : "%s")
                    .formatted(written(part, secret)))
            .toList();
    if (code instanceof Expression.Literal literal) {
      return literal.kind() == Expression.LiteralKind.STRING
          ? quoted(secret ? "…" : literal.text())
          : literal.text();
    } else if (code instanceof Expression.Select select) {
      return parts.get(0) + "." + select.name();
    } else if (code instanceof Expression.Call call) {
      int start = call.scope().isPresent() ? 1 : 0;
      return "%s%s(%s)"
          .formatted(
              start == 0 ? "" : parts.get(0) + ".",
              call.name(),
              String.join(", ", parts.subList(start, parts.size())));
    } else if (code instanceof Expression.Binary binary) {
      return String.join(" " + binary.operator() + " ", parts);
    } else if (code instanceof Expression.Unary unary) {
      return unary.operator() + parts.get(0);
    } else if (code instanceof Expression.InstanceOf test) {
      return parts.get(0) + " instanceof " + test.type().simpleName();
    } else if (code instanceof Expression.Cast) {
      return parts.get(0);
    }
    return code instanceof Expression.This ? "this" : code.simpleName().orElse("…");
  }
}
