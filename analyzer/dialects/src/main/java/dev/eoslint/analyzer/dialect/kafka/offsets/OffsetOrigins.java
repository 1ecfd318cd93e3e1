package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.engine.query.DataSlices;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Set;

/** Tells where a number in the code around one poll comes from: a record, or the end of the log. */
final class OffsetOrigins {
  private static final Set<String> QUERIES = ApiTables.names("offset-queries");

  private final DataSlices slices;
  private final Site poll;

  OffsetOrigins(List<TypeSymbol> types, Site poll) {
    this.slices = new DataSlices(types, call -> QUERIES.contains(call.name()));
    this.poll = poll;
  }

  DataSlices slices() {
    return slices;
  }

  boolean hasRecords(TypedExpression code) {
    return slices.of(code).stream().anyMatch(each -> each.expression().site().equals(poll));
  }

  /** Returns whether it is what the poll returns, and not something that is made from that. */
  boolean isPollResult(TypedExpression code) {
    return hasRecords(code)
        && (code.expression().site().equals(poll)
            || code.local()
                .filter(local ->
                    Set.of("ConsumerRecords", "var")
                        .contains(local.declaration().type().simpleName()))
                .isPresent());
  }

  boolean hasOffsetOfRecord(TypedExpression code) {
    return slices.of(code).stream().anyMatch(this::readsOffsetOfRecord);
  }

  boolean hasEndOffset(TypedExpression code) {
    return slices.of(code).stream().anyMatch(OffsetOrigins::readsEndOffset);
  }

  /** Returns whether it adds or subtracts one, as between the last record and the end offset. */
  boolean hasStepOfOne(TypedExpression code) {
    return slices.of(code).stream()
        .anyMatch(each ->
            each.expression() instanceof Expression.Binary sum
                && Set.of("+", "-").contains(sum.operator())
                && (isNumber(sum.left(), "1") || isNumber(sum.right(), "1")));
  }

  static boolean isNumber(Expression code, String digits) {
    return code instanceof Expression.Literal literal && literal.text().equals(digits);
  }

  private boolean readsOffsetOfRecord(TypedExpression code) {
    if (code.expression() instanceof Expression.MethodReference reference) {
      return reference.name().equals("offset")
          && reference.scope().lastName().filter("ConsumerRecord"::equals).isPresent();
    }
    return code.expression() instanceof Expression.Call call
        && call.name().equals("offset")
        && call.scope()
            .filter(record -> hasRecords(new TypedExpression(record, code.in())))
            .isPresent();
  }

  /** Older code finds the end with {@code seekToEnd()} and {@code position()}. */
  private static boolean readsEndOffset(TypedExpression code) {
    return code.expression() instanceof Expression.Call call
        && switch (call.name()) {
          case "endOffsets" -> true;
          case "listOffsets" -> follows("latest", code);
          case "position" -> follows("seekToEnd", code);
          default -> false;
        };
  }

  private static boolean follows(String name, TypedExpression code) {
    Site site = code.expression().site();
    return Syntax.declaredAround(site, code.in()).stream()
        .flatMap(method -> method.find(Expression.Call.class))
        .anyMatch(call ->
            call.name().equals(name)
                && (call.site().compareTo(site) < 0 || site.contains(call.site())));
  }
}
