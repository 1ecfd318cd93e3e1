package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.record.PipelineLog;
import dev.eoslint.analyzer.engine.record.SkippedCode;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DeadBranch;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.pipeline.search.PreparedSearch;
import dev.eoslint.analyzer.pipeline.suspect.SkippedCalls;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the branches of a pipeline that the interpreter took for unreachable although they would
 * send or have a side effect, each with the reason. So users can see what the analysis has left
 * out.
 */
public final class DeadBranches {

  private DeadBranches() {}

  /** Takes all flows of the unit, since several executions can run one pipeline. */
  public static List<DeadBranch> of(
      PreparedSearch prepared, List<FlowCode> flows, CallDefaults defaults) {
    FlowCode code = prepared.code();
    List<Site> walked = code.flow().review().code();
    List<SkippedCode.Region> regions =
        SkippedCode.in(logOf(code, flows)).stream()
            .filter(region -> walked.stream().anyMatch(own -> own.contains(region.site())))
            .toList();
    if (regions.isEmpty()) {
      return List.of();
    }
    SkippedCalls calls =
        new SkippedCalls(code, defaults, regions.stream().map(SkippedCode.Region::site).toList());
    calls.walk(prepared.plans());
    return regions.stream()
        .map(region ->
            new DeadBranch(
                region.site(),
                nameOf(region.owner(), region.site()),
                region.reason().site(),
                region.reason().text(),
                region.reason().values(),
                calls.workFrom(region.site())))
        .filter(branch -> !branch.work().isEmpty())
        .toList();
  }

  private static PipelineLog logOf(FlowCode code, List<FlowCode> flows) {
    List<Site> wayIn =
        Stream.concat(
                Stream.of(code.flow().entry()),
                code.loop().stream()
                    .flatMap(loop -> loop.poll().frame().path().stream())
                    .map(CallStep::site))
            .toList();
    return new PipelineLog(
        flows.stream()
            .filter(other -> isSamePipeline(code, other))
            .map(other -> other.trace().recording())
            .distinct()
            .toList(),
        flows.stream()
            .filter(other -> !isSamePipeline(code, other))
            .flatMap(other -> other.loop().flatMap(PollLoop::site).stream())
            .filter(loop -> wayIn.stream().noneMatch(loop::contains))
            .collect(Collectors.toSet()));
  }

  private static boolean isSamePipeline(FlowCode one, FlowCode other) {
    return one.flow().entry().equals(other.flow().entry())
        && one.flow().origin().equals(other.flow().origin())
        && topicsOf(one).equals(topicsOf(other));
  }

  private static List<String> topicsOf(FlowCode code) {
    return code.flow().inputs().stream().map(Value::display).toList();
  }

  /** The name of an anonymous class holds a line number, which no text of a verdict may. */
  private static String nameOf(TypeSymbol type, Site code) {
    return type.outer()
        .filter(any -> type.declaration().name().isEmpty())
        .map(outer -> nameOf(outer, code))
        .or(() -> Syntax.declaredAround(code, type).map(MethodSymbol::displayName))
        .orElse(type.declaration().name());
  }
}
