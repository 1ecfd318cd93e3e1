package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Runs the {@link SuspectPass} over each part of a pipeline, and returns the places where a record
 * could be lost. For code that only produces, it keeps just those that concern its sends.
 */
public final class Suspects {

  /** A suspect, and the part of the flow that has it. */
  public record Found(SuspectCandidate candidate, Programs.Plan plan) {}

  private static final Set<Suspect.Kind> OF_SENDER =
      Set.of(Suspect.Kind.DROPPED_RESULT, Suspect.Kind.CALL, Suspect.Kind.HANDLER);

  private Suspects() {}

  public static List<Found> of(FlowCode code, List<Programs.Plan> plans, CallDefaults defaults) {
    KnownCalls calls = new FlowCalls(code, defaults);
    List<Found> found = new ArrayList<>();
    for (Programs.Plan plan : partsOf(code, plans)) {
      // A recoverer runs in an execution of its own, and the search always gets through it.
      if (plan.role() != Programs.Role.RECOVERER) {
        SuspectPass pass = new SuspectPass(calls, !code.onlyProduces());
        walk(plan, pass);
        pass.candidates().stream()
            .filter(candidate ->
                !code.onlyProduces() || (isOfSend(candidate) && !isOfOtherFlow(candidate, code)))
            .forEach(candidate -> found.add(new Found(candidate, plan)));
        pass.walked().forEach(code.flow()::walked);
      }
    }
    return found;
  }

  static List<Programs.Plan> partsOf(FlowCode code, List<Programs.Plan> plans) {
    return code.loop().isPresent() ? List.of(Programs.withoutCode(code)) : plans;
  }

  static void walk(Programs.Plan plan, SuspectPass pass) {
    plan.code()
        .loop()
        .ifPresentOrElse(
            loop ->
                Syntax.methodAround(loop.site().orElse(loop.poll().site()), loop.poll().frame())
                    .or(() -> Syntax.declaredAround(loop.poll().site(), loop.poll().frame().type()))
                    .ifPresent(method -> pass.walk(method, loop.site(), loop.path())),
            () ->
                pass.walk(
                    plan.roots().get(plan.roots().size() - 1),
                    plan.container().orElseThrow().awaitsResult()));
  }

  /** A sender may start a poll loop, whose sends are judged with that loop. */
  private static boolean isOfOtherFlow(SuspectCandidate candidate, FlowCode code) {
    Site send = candidate.work().get(0).site();
    return !code.has(event -> event.site().equals(send))
        && code.trace().calls().at(send).findAny().isPresent();
  }

  /** Code that consumes nothing has no record to lose, so only its sends are suspects. */
  private static boolean isOfSend(SuspectCandidate candidate) {
    return OF_SENDER.contains(candidate.kind())
        && !candidate.work().isEmpty()
        && candidate.work().get(0).meaning().role() == KnownCalls.Role.SEND;
  }
}
