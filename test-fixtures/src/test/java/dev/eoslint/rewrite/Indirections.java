package dev.eoslint.rewrite;

import java.util.List;

/**
 * Reaches a statement through an object in a field. The objects are no beans, so no proxy applies.
 */
final class Indirections {
  private Indirections() {}

  static List<Rewrite> all() {
    return List.of(
        Rewrite.of(
            "interface",
            Indirections::fits,
            target -> through(target, "nextStep", "NextStep nextStep = new PlainStep()")),
        Rewrite.of(
            "decorator",
            Indirections::fits,
            target ->
                through(target, "nextStep", "NextStep nextStep = new LoggedStep(new PlainStep())")
                    .withLogger()
                    .declare(
                        """
                        private record LoggedStep(NextStep delegate) implements NextStep {
                          @Override
                          public %s {
                            STEP_LOG.debug("Starting");
                            delegate.perform%s;
                          }
                        }\
                        """
                            .formatted(target.signature("perform"), target.arguments()))),
        Rewrite.of(
            "strategy map",
            Indirections::fits,
            target ->
                through(
                    target,
                    "nextSteps.get(\"plain\")",
                    "java.util.Map<String, NextStep> nextSteps = java.util.Map.of(\"plain\", new PlainStep(), \"dry\", %s -> {})"
                        .formatted(target.arguments()))),
        Rewrite.withInput(
            "strategy chosen by data",
            Indirections::fits,
            (target, input) ->
                through(
                    target,
                    "nextSteps.get(java.util.Objects.hashCode(%s) > 0 ? \"left\" : \"right\")"
                        .formatted(input.name()),
                    "java.util.Map<String, NextStep> nextSteps = java.util.Map.of(\"left\", new PlainStep(), \"right\", %s::runStep)"
                        .formatted(target.self()))));
  }

  static String stepInterface(Target target) {
    return "private interface NextStep {\n" + target.signature("perform") + ";\n}";
  }

  private static boolean fits(Target target) {
    return target.canBeMethod() && target.canAddField();
  }

  private static Change through(Target target, String receiver, String field) {
    return target
        .becomes(receiver + ".perform" + target.arguments() + ";")
        .declare(target.helper())
        .declare(stepInterface(target))
        .declare(
            """
            %1$s final %2$s;
            %1$s final class PlainStep implements NextStep {
              @Override
              public %3$s {
                runStep%4$s;
              }
            }\
            """
                .formatted(
                    target.modifiers(), field, target.signature("perform"), target.arguments()));
  }
}
