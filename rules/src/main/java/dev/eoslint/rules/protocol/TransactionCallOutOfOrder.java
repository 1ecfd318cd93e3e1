package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports calls that the protocol of a transactional producer forbids in its state.
 *
 * <p>Source: {@code TransactionManager.State.isTransitionValid}; since kafka-clients 3.1 a
 * forbidden call throws {@code IllegalStateException}, before that {@code KafkaException}.
 */
@RuleInfo(
    name = "transaction-call-out-of-order",
    title = "Transaction calls out of order",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "only some paths reach the call in the wrong state",
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "protocol"})
@Needs
public final class TransactionCallOutOfOrder implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (ProducerCall call : application.protocol().calls()) {
      switch (call.kind()) {
        case BEGIN -> begunTwice(call, application).ifPresent(problems::add);
        case COMMIT, ABORT, SEND_OFFSETS ->
            call.bestProven(ProducerState.Ready.class)
                .map(ready -> withoutTransaction(ready, call, application))
                .ifPresent(problems::add);
        default -> {
          // Other rules judge these.
        }
      }
    }
    return problems;
  }

  /** The same begin again is a transaction that was not completed, which is another rule's. */
  private static Optional<Problem> begunTwice(ProducerCall call, KafkaApplication application) {
    List<ProducerState.InTransaction> open = call.before(ProducerState.InTransaction.class);
    boolean again = open.stream().anyMatch(each -> isSame(each, call));
    boolean swallowed = open.stream().anyMatch(each -> each.caught().isPresent());
    return call.isAlways(ProducerState.InTransaction.class) && !again && !swallowed
        ? call.bestProven(ProducerState.InTransaction.class)
            .map(first -> begunTwice(first, call, application).withProof(call.proofOf(first)))
        : Optional.empty();
  }

  private static boolean isSame(ProducerState.InTransaction open, ProducerCall call) {
    return open.begin().equals(call.site()) && open.path().equals(call.path());
  }

  private static Problem begunTwice(
      ProducerState.InTransaction open, ProducerCall call, KafkaApplication application) {
    int inner = open.begin().equals(call.site()) ? commonAtEnd(open.path(), call.path()) : 0;
    return Problem.at(
            placeOf(call.site(), call.path(), inner),
            "beginTransaction() is called while a transaction is already open.")
        .withWhy(
            "Transactions do not nest: the call throws %s."
                .formatted(ForbiddenCalls.exception(call.site(), application)))
        .withFix("Keep one beginTransaction() for each commit and remove the other.")
        .withRelated(placeOf(open.begin(), open.path(), inner), "the open transaction begins")
        .withRelated(call.site(), "calls beginTransaction()")
        .withPath(call.path().subList(0, call.path().size() - inner));
  }

  /**
   * Where one method begins both transactions, those who call it are the ones to change. Returns
   * how many calls follow the place where they diverge, that place included.
   */
  private static int commonAtEnd(List<CallStep> left, List<CallStep> right) {
    int most = Math.min(left.size(), right.size());
    int common = 0;
    while (common < most
        && left.get(left.size() - 1 - common).equals(right.get(right.size() - 1 - common))) {
      common++;
    }
    return common < most ? common + 1 : 0;
  }

  /** Returns the call after which the last {@code inner} calls of {@code path} lead to a begin. */
  private static Site placeOf(Site begin, List<CallStep> path, int inner) {
    return inner == 0 ? begin : path.get(path.size() - inner).site();
  }

  private static Problem withoutTransaction(
      ProducerState.Ready ready, ProducerCall call, KafkaApplication application) {
    String exception = ForbiddenCalls.exception(call.site(), application);
    Problem problem =
        call.before(ProducerState.InTransaction.class).isEmpty()
            ? onEveryPath(ready, call, exception)
            : onSomePath(ready, call, exception);
    return problem
        .withRelated(ready.since(), "%s() was called".formatted(ready.by().method()))
        .withPath(call.path())
        .withProof(call.proofOf(ready));
  }

  private static Problem onEveryPath(
      ProducerState.Ready ready, ProducerCall call, String exception) {
    String method = call.kind().method();
    return Problem.at(
            call.site(),
            "%s() is called with no open transaction%s.".formatted(method, after(ready)))
        .withWhy("The call throws %s, which can hide an earlier error.".formatted(exception))
        .withFix(
            "Call %s() only after beginTransaction() and before the transaction has ended."
                .formatted(method));
  }

  private static Problem onSomePath(
      ProducerState.Ready ready, ProducerCall call, String exception) {
    String method = call.kind().method();
    return Problem.at(
            call.site(),
            "%s() can be reached with no open transaction%s.".formatted(method, after(ready)))
        .withWhy("On that path the call throws %s.".formatted(exception))
        .withFix(
            ready.by() == ProducerCall.Kind.ABORT && call.kind() == ProducerCall.Kind.COMMIT
                ? "Rethrow or retry after abortTransaction(), so that this path skips the commit."
                : "Call %s() only on the paths that began a transaction.".formatted(method))
        .withSeverity(Severity.WARNING);
  }

  private static String after(ProducerState.Ready ready) {
    return switch (ready.by()) {
      case COMMIT -> ": it was already committed";
      case ABORT -> ": it was already aborted";
      default -> "";
    };
  }
}
