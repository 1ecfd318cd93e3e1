package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fields and conditions that code builds with jOOQ. Each is an object that holds its SQL, so
 * {@code T.N.plus(1)} is still {@code (n + 1)} when a variable or a helper has passed it on.
 */
public final class JooqFields implements LibrarySemantics {
  private static final String DSL = "org.jooq.impl.DSL";
  private static final String FIELD = "org.jooq.Field";
  private static final Set<String> TYPES =
      Set.of(FIELD, "org.jooq.TableField", "org.jooq.Condition");
  private static final Map<String, String> OPERATORS = ApiTables.pairs("jooq-operators");
  private static final Set<String> FUNCTIONS = ApiTables.names("jooq-functions");
  private static final List<String> NO_FUNCTIONS =
      List.of("using", "select", "insert", "update", "delete", "merge", "with");

  private final Deferred<Boolean> used;

  public JooqFields(JavaProject project) {
    this.used = new Deferred<>(() -> project.mentions(JooqTerm.PACKAGE, ".tables.", ".Tables"));
  }

  @Override
  public boolean concerns(String type, String method) {
    return type.isEmpty() || type.startsWith(JooqTerm.PACKAGE);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (!(call.receiver().isPresent() ? isOnField(call) : isFunction(call))) {
      return Optional.empty();
    }
    List<JooqTerm> operands = new ArrayList<>();
    call.receiver()
        .ifPresent(field ->
            operands.add(JooqTerm.of(field, Syntax.receiverAt(call.site(), call.frame()), call)));
    operands.addAll(JooqTerm.argumentsOf(call));
    Draft field = Draft.empty();
    field.sql(CallObjects.constant(sql(call.method(), operands)));
    field.parameters(operands.stream().map(JooqTerm::value).toList());
    CallObjects objects = new CallObjects(call);
    operands.forEach(each -> new JooqQuery(field).bind(each.bound(objects)));
    return Optional.of(objects.created(FIELD, field));
  }

  private boolean isOnField(Invocation call) {
    return TYPES.contains(call.typeName())
        || (call.type().isEmpty()
            && used.get()
            && Syntax.receiverAt(call.site(), call.frame())
                .flatMap(code -> JooqTerm.column(code, call))
                .isPresent());
  }

  /** Under an import with a wildcard, a function is told by its name. */
  private static boolean isFunction(Invocation call) {
    if (NO_FUNCTIONS.stream().anyMatch(call.method()::startsWith)) {
      return false;
    } else if (call.type().isPresent()) {
      return call.typeName().endsWith("DSL");
    }
    return FUNCTIONS.contains(call.method())
        && call.frame().type().file().imports().stream()
            .anyMatch(each -> each.isStatic() && each.name().equals(DSL));
  }

  private static String sql(String method, List<JooqTerm> operands) {
    List<String> texts = operands.stream().map(each -> each.orBound("?")).toList();
    if (texts.isEmpty()) {
      return Words.inSnakeCase(method) + "()";
    } else if (OPERATORS.containsKey(method)) {
      return "(" + String.join(" " + OPERATORS.get(method) + " ", texts) + ")";
    }
    String first = texts.get(0);
    return switch (method) {
      case "field", "table", "condition" -> plain(operands);
      case "name" -> plain(operands.subList(operands.size() - 1, operands.size()));
      case "val", "value", "inline", "as", "cast", "coerce" -> first;
      case "excluded", "values" -> "EXCLUDED." + first;
      case "isNull", "isNotNull", "isTrue", "isFalse" ->
          first + " " + String.join(" ", Words.of(method));
      case "in", "notIn" ->
          "%s %s (%s)"
              .formatted(
                  first,
                  String.join(" ", Words.of(method)),
                  String.join(", ", texts.subList(1, texts.size())));
      case "exists", "notExists", "not" ->
          "%s (%s)".formatted(String.join(" ", Words.of(method)), first);
      default -> "%s(%s)".formatted(method, String.join(", ", texts));
    };
  }

  /** Plain SQL refers to the operands after it as in {@code "{0} + 1"}. */
  private static String plain(List<JooqTerm> operands) {
    JooqTerm template = operands.get(0);
    String text = template.sql().or(template.value()::text).orElse(JooqTerm.HOLE);
    List<String> parts = operands.stream().skip(1).flatMap(each -> each.sql().stream()).toList();
    for (int index = 0; index < operands.size(); index++) {
      text = text.replace("{" + index + "}", index < parts.size() ? parts.get(index) : "?");
    }
    return text;
  }
}
