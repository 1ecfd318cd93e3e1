package dev.eoslint.rewrite;

import java.util.List;

/** Packs the input of a statement into a record, from which the statement takes it. */
final class Carriers {
  private Carriers() {}

  static List<Rewrite> all() {
    return List.of(
        Rewrite.withInput(
            "mapper",
            target -> true,
            (target, input) ->
                target
                    .becomes(
                        "Carrier stepCarrier = CarrierMapper.toCarrier(%s);\n%s"
                            .formatted(
                                input.name(), target.codeWith(input, "stepCarrier.content()")))
                    .declare(
                        """
                        private record Carrier(%1$s content, int version) {}
                        private static final class CarrierMapper {
                          static Carrier toCarrier(%1$s source) {
                            return new Carrier(source, 1);
                          }
                        }\
                        """
                            .formatted(input.type().orElseThrow()))),
        Rewrite.withInput(
            "record patterns",
            target -> !Syntax.jumps(target.statement()),
            (target, input) ->
                target
                    .becomes(
                        """
                        switch (commandOf(%s)) {
                          case SkipStep(String stepReason) when stepReason.isEmpty() -> STEP_LOG.debug("Skipped");
                          case RunStep(%s stepInput) -> {
                            %s
                          }
                          case SkipStep skipStep -> STEP_LOG.debug(skipStep.reason());
                        }\
                        """
                            .formatted(
                                input.name(),
                                input.type().orElseThrow(),
                                target.codeWith(input, "stepInput")))
                    .withLogger()
                    .declare(commands(input))
                    .declare(
                        "private static StepCommand commandOf(%s source) {\nreturn new RunStep(source);\n}"
                            .formatted(input.type().orElseThrow()))),
        Rewrite.withInput(
            "sealed switch",
            target -> !Syntax.jumps(target.statement()),
            (target, input) ->
                target
                    .becomes(
                        """
                        StepCommand stepCommand = new RunStep(%s);
                        switch (stepCommand) {
                          case SkipStep skipStep -> STEP_LOG.debug("Skipped");
                          case RunStep runStep -> {
                            %s
                          }
                        }\
                        """
                            .formatted(input.name(), target.codeWith(input, "runStep.content()")))
                    .withLogger()
                    .declare(commands(input))));
  }

  private static String commands(Local input) {
    return """
    private sealed interface StepCommand permits RunStep, SkipStep {}
    private record RunStep(%s content) implements StepCommand {}
    private record SkipStep(String reason) implements StepCommand {}\
    """
        .formatted(input.type().orElseThrow());
  }
}
