package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.dialect.effect.sql.Statement;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code JdbcSink.sink}, which runs one statement for each record and flushes at checkpoints. */
final class JdbcSinks {

  private final Handles<Effect> writes = new Handles<>("JDBC write");

  Optional<AbstractValue> call(Invocation call) {
    return call.argument(0)
        .filter(any -> call.calls(FlinkTypes.JDBC_SINK, "sink"))
        .map(sql -> writes.valueOf(write(sql.asValue(), call.site()), call.typeName(), call));
  }

  /** Returns what the JDBC sinks that {@code value} can be do for each record. */
  List<Effect> in(AbstractValue value, State state) {
    return writes.in(value, state);
  }

  private static Effect write(Value sql, Site site) {
    String text =
        (sql instanceof Value.Composite whole ? whole.parts() : List.of(sql))
            .stream()
                .map(part -> part.text().orElse(String.valueOf(SqlClassifier.HOLE)))
                .collect(Collectors.joining());
    Statement statement = SqlClassifier.classify(List.of(text));
    Rematch rematch = statement.rematch(unbound -> Optional.empty());
    boolean adds = statement.operation() == WriteOperation.ADD;
    Judgement judged =
        WriteJudge.judge(
            adds && rematch.isUnknown()
                ? WriteDescription.unknown(Effect.Basis.SEEMS_REPEATABLE)
                : statement.describe());
    List<IdempotencyEvidence> guards = adds ? rematch.guard(site).stream().toList() : List.of();
    return new Effect(
        site,
        EffectKind.SQL,
        "JdbcSink.sink",
        judged.repetition(),
        judged.reason(),
        guards,
        List.of());
  }
}
