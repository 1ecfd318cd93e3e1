package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides what a retry of a write does, in the same way for every library. */
public final class WriteJudge {
  private final WriteDescription write;
  private final List<IdempotencyEvidence> evidence;

  private WriteJudge(WriteDescription write) {
    this.write = write;
    this.evidence =
        Stream.concat(
                write.idempotencyKeys().stream().map(WriteJudge::evidenceOf),
                write.guards().stream())
            .distinct()
            .toList();
  }

  public static Judgement judge(WriteDescription write) {
    return new WriteJudge(write).judge();
  }

  private Judgement judge() {
    if (write.rewritten().isPresent()) {
      return new Judgement(
          Repetition.ADDS_ANOTHER_EFFECT,
          "a retry applies the change to %s again".formatted(write.rewritten().get()),
          evidence,
          Basis.CODE,
          isUntraced());
    }
    return switch (write.operation()) {
      case READ -> harmless(Repetition.READS_ONLY, "it only reads");
      case SET -> sameState();
      case UPSERT, INSERT -> creation();
      case ADD -> guardable(Repetition.ADDS_ANOTHER_EFFECT, write.harm());
      case UNKNOWN -> undecided();
    };
  }

  /** A retry creates a copy unless one of the keys has the same value again. */
  private Judgement creation() {
    if (write.keys().isEmpty()) {
      return write.harm().isEmpty()
          ? guardable(
              Repetition.ADDS_OR_FAILS, "a retry inserts a second row or fails on the first one")
          : guardable(Repetition.ADDS_ANOTHER_EFFECT, write.harm());
    } else if (write.keys().stream().allMatch(key -> key.origins().changesOnRetry())) {
      WriteDescription.Key key = write.keys().get(0);
      return guardable(Repetition.ADDS_ANOTHER_EFFECT, key.harm().apply(key.origins().cause()));
    }
    return write.operation() == WriteOperation.UPSERT
        ? sameState()
        : guardable(Repetition.ADDS_OR_FAILS, "a retry fails on the row of the first attempt");
  }

  /**
   * A key on a request that is only partly seen settles the finding, though it proves no verdict.
   */
  private Judgement undecided() {
    boolean keyed = usableKeys().findAny().isPresent();
    return new Judgement(
        Repetition.UNDECIDED,
        "the sources do not say what a retry does",
        keyed ? write.guards() : evidence,
        keyed ? Basis.CODE : write.basis(),
        false);
  }

  private Judgement sameState() {
    return harmless(Repetition.SAME_END_STATE, "a retry leaves the same state");
  }

  private Judgement harmless(Repetition repetition, String reason) {
    return new Judgement(repetition, reason, List.of(), write.basis(), isUntraced());
  }

  private Judgement guardable(Repetition repetition, String reason) {
    return new Judgement(repetition, reason, evidence, write.basis(), isUntraced());
  }

  private boolean isUntraced() {
    List<ValueOrigins> reliedOn =
        Stream.concat(
                usableKeys(),
                write.keys().stream()
                    .map(WriteDescription.Key::origins)
                    .filter(key -> !key.changesOnRetry()))
            .toList();
    return !reliedOn.isEmpty() && reliedOn.stream().allMatch(ValueOrigins::isUntraced);
  }

  private Stream<ValueOrigins> usableKeys() {
    return write.idempotencyKeys().stream()
        .map(IdempotencyKey::origins)
        .filter(key -> key.flaw().isEmpty());
  }

  private static IdempotencyEvidence evidenceOf(IdempotencyKey key) {
    Optional<String> flaw = key.origins().flaw();
    return new IdempotencyEvidence(
        key.site(),
        flaw.map(text -> key.holder() + " " + text).orElse(key.holder()),
        flaw.isEmpty(),
        key.kind());
  }
}
