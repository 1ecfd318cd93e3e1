package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.CallStack.Enclosing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds poll loops that take the offset after their last record for the consumer's position.
 * Transaction markers and aborted records have offsets too, and {@code poll()} never returns them.
 *
 * <p>Source: {@code KafkaConsumer}, "Reading Transactional Messages".
 */
public final class OffsetHoles {
  private static final Set<String> COMPARISONS = Set.of("<", "<=", "==", "!=", ">=", ">");
  private static final Set<String> POSITIONS = Set.of("currentLag", "nextOffsets", "position");
  private static final Set<String> TELLING_CALLS =
      Set.of("endOffsets", "listOffsets", "seek", "seekToEnd");

  private final FactCollector facts;
  private final Set<List<Object>> visited = new HashSet<>();

  /**
   * The polls already inspected, by the callers that deal with offsets. Many call paths lead to one
   * poll, and most differ only in other code.
   */
  private final Set<List<Object>> inspected = new HashSet<>();

  private final Map<TypeSymbol, Boolean> telling = new HashMap<>();

  public OffsetHoles(FactCollector facts) {
    this.facts = facts;
  }

  /** Looks at the code around a poll of the consumer that is created at {@code consumer}. */
  public void inspect(Invocation poll, Site consumer) {
    if (!visited.add(List.of(poll.site(), consumer, poll.frame().path()))
        || !poll.frame().type().project().mentions(TELLING_CALLS.toArray(String[]::new))) {
      return;
    }
    List<Enclosing> around = withOffsets(CallStack.around(poll.site(), poll.frame()));
    List<Site> way = around.stream().map(level -> level.statement().site()).toList();
    if (!inspected.add(List.of(poll.site(), consumer, way))) {
      return;
    }
    List<TypeSymbol> types = typesOf(around);
    if (types.stream().noneMatch(this::isTelling)) {
      return;
    }
    OffsetOrigins origins = new OffsetOrigins(types, poll.site());
    PollRound round = PollRound.of(around, origins);
    if (round.calls().anyMatch(call -> POSITIONS.contains(call.name()))) {
      return;
    }
    Stream.concat(
            origins
                .slices()
                .all()
                .filter(code -> comparesWithEnd(code, origins) && !round.endsOnEmptyPoll())
                .map(code -> fault(PollingFault.Kind.WAITS_FOR_END_OFFSET, code, consumer)),
            round
                .callsOfEachRound()
                .filter(code -> seeksAfterRecord(code, origins))
                .map(code -> fault(PollingFault.Kind.SEEKS_BEFORE_EACH_POLL, code, consumer)))
        .forEach(facts::see);
  }

  /**
   * Returns the statements around a poll up to the outermost that is a loop, or whose method can
   * reach a class that asks for offsets. The callers further out take no part in a hole.
   */
  private List<Enclosing> withOffsets(List<Enclosing> around) {
    int end = around.size();
    while (end > 1
        && !(around.get(end - 1).statement() instanceof Statement.Loop)
        && typesOf(around.subList(end - 1, end)).stream().noneMatch(this::isTelling)) {
      end--;
    }
    return around.subList(0, end);
  }

  private boolean isTelling(TypeSymbol type) {
    return telling.computeIfAbsent(
        type,
        first ->
            type.find(Expression.Call.class).anyMatch(call -> TELLING_CALLS.contains(call.name())));
  }

  /** Returns the classes on the call stack, and those of their fields and parameters. */
  private static List<TypeSymbol> typesOf(List<Enclosing> around) {
    return around.stream()
        .map(Enclosing::method)
        .distinct()
        .flatMap(method ->
            Stream.concat(
                Stream.concat(Stream.of(method.owner()), method.owner().outer().stream()),
                Stream.concat(
                        method.parameterTypes(),
                        method.owner().declaration().fields().stream()
                            .map(field -> method.owner().resolve(field.type())))
                    .flatMap(type -> type.symbol().stream())))
        .distinct()
        .toList();
  }

  private static PollingFault fault(PollingFault.Kind kind, TypedExpression code, Site consumer) {
    return new PollingFault(kind, code.expression().site(), consumer, List.of());
  }

  private static boolean seeksAfterRecord(TypedExpression code, OffsetOrigins origins) {
    return code.expression() instanceof Expression.Call call
        && call.name().equals("seek")
        && call.arguments().size() == 2
        && origins.hasOffsetOfRecord(new TypedExpression(call.arguments().get(1), code.in()));
  }

  /**
   * Matches {@code last + 1 < end} and {@code end - last <= 1}. Without the one, a comparison only
   * sorts records into old and new, and with another number it tests the lag.
   */
  private static boolean comparesWithEnd(TypedExpression code, OffsetOrigins origins) {
    List<TypedExpression> sides =
        sidesOf(code.expression()).stream()
            .map(side -> new TypedExpression(side, code.in()))
            .toList();
    return sides.stream().anyMatch(origins::hasEndOffset)
        && sides.stream().anyMatch(origins::hasOffsetOfRecord)
        && sides.stream()
            .allMatch(side ->
                isZeroOrOne(side.expression())
                    || origins.hasEndOffset(side)
                    || origins.hasOffsetOfRecord(side))
        && sides.stream()
            .anyMatch(side ->
                OffsetOrigins.isNumber(side.expression(), "1") || origins.hasStepOfOne(side));
  }

  private static boolean isZeroOrOne(Expression code) {
    return OffsetOrigins.isNumber(code, "0") || OffsetOrigins.isNumber(code, "1");
  }

  private static List<Expression> sidesOf(Expression code) {
    boolean compares =
        code instanceof Expression.Binary test
            ? COMPARISONS.contains(test.operator())
            : code.isCallOf("equals");
    List<Expression> parts = compares ? TreeParts.of(code) : List.of();
    return parts.subList(Math.max(0, parts.size() - 2), parts.size());
  }
}
