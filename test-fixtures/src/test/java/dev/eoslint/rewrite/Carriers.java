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
                    }"""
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
                }"""
                            .formatted(input.name(), target.codeWith(input, "runStep.content()")))
                    .withLogger()
                    .declare(
                        """
                    private sealed interface StepCommand permits RunStep, SkipStep {}
                    private record RunStep(%s content) implements StepCommand {}
                    private record SkipStep() implements StepCommand {}"""
                            .formatted(input.type().orElseThrow()))));
  }
}
