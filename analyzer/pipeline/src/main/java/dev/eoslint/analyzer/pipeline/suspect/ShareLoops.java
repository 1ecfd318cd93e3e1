package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds where the poll loop of a share consumer loses records, by swallowing a failure or handing
 * work to another thread. The model checker has no model of share groups, so the suspect pass
 * decides alone.
 *
 * <p>Source: {@code KafkaShareConsumer}, whose next poll or commit accepts all delivered records.
 */
public final class ShareLoops {
  private static final String WHY =
      "Without acknowledge(), the next poll or commit accepts every delivered record.";
  private static final Explanation SWALLOWED =
      Explanation.of(
          "Share consumer accepts a record whose processing fails, so the record is skipped.",
          WHY,
          "Set share.acknowledgement.mode to explicit, and acknowledge each record: a failed one with RELEASE.");
  private static final Explanation HANDED_OFF =
      Explanation.of(
          "Share consumer accepts a record while another thread still works on it.",
          WHY,
          "Wait for the tasks before the next poll, and let their failure end the loop.");

  private ShareLoops() {}

  public static Stream<DeliveryHazard> hazardsOf(Trace trace, CallDefaults defaults) {
    List<Call> calls =
        trace
            .calls()
            .all()
            .filter(call -> KafkaTypes.isShareConsumer(Optional.of(JavaType.library(call.type()))))
            .toList();
    List<Call> acknowledgments =
        calls.stream().filter(call -> call.method().equals("acknowledge")).toList();
    if (calls.isEmpty() || !acknowledgments.isEmpty()) {
      return acknowledgments.stream()
          .flatMap(call -> ShareRejections.at(call.site(), call.frame()).stream());
    }
    SuspectPass pass = new SuspectPass(new FlowCalls(trace, defaults), true);
    for (Call poll : calls) {
      List<Site> loops = poll.frame().loops();
      if (poll.method().equals("poll") && !loops.isEmpty()) {
        Site loop = loops.get(loops.size() - 1);
        Syntax.methodAround(loop, poll.frame())
            .or(() -> Syntax.declaredAround(loop, poll.frame().type()))
            .ifPresent(method -> pass.walk(method, Optional.of(loop), List.of()));
      }
    }
    return pass.candidates().stream()
        .filter(candidate ->
            candidate.exemption().isEmpty() && !candidate.isRemote() && !candidate.work().isEmpty())
        .flatMap(ShareLoops::hazardOf);
  }

  private static Stream<DeliveryHazard> hazardOf(SuspectCandidate candidate) {
    Site work = candidate.work().get(0).site();
    return switch (candidate.kind()) {
      case HANDLER ->
          Stream.of(EvidentHarms.skipped(candidate.site(), FailureHandler.CATCH, work, SWALLOWED));
      case HAND_OFF -> Stream.of(EvidentHarms.handedOff(candidate.site(), work, HANDED_OFF));
      default -> Stream.empty();
    };
  }
}
