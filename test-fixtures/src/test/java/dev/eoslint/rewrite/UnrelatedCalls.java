package dev.eoslint.rewrite;

import java.util.List;

/** Puts a call that does no work before or after a statement. */
final class UnrelatedCalls {
  private static final String COUNT =
      "io.micrometer.core.instrument.Metrics.counter(\"steps\").increment();";

  private UnrelatedCalls() {}

  static List<Rewrite> all() {
    return List.of(
        Rewrite.withInput(
            "log before",
            target -> true,
            (target, input) ->
                target
                    .becomes(
                        "STEP_LOG.debug(\"Next: {}\", " + input.name() + ");\n" + target.code())
                    .withLogger()),
        Rewrite.of(
            "log after",
            target -> true,
            target -> target.becomes(target.code() + "\nSTEP_LOG.info(\"Done\");").withLogger()),
        Rewrite.of(
            "metric before",
            target -> true,
            target -> target.becomes(COUNT + "\n" + target.code())),
        Rewrite.of(
            "counter after",
            target -> true,
            target ->
                target
                    .becomes(target.code() + "\nSTEPS.incrementAndGet();")
                    .declare(
                        "private static final java.util.concurrent.atomic.AtomicLong STEPS = new java.util.concurrent.atomic.AtomicLong();")),
        Rewrite.withInput(
            "pure helper after",
            target -> true,
            (target, input) ->
                target
                    .becomes(
                        "%s\nSTEP_LOG.debug(abbreviated(%s));"
                            .formatted(target.code(), input.name()))
                    .withLogger()
                    .declare(
                        """
                        private static String abbreviated(Object value) {
                          String text = String.valueOf(value).trim();
                          return text.length() > 40 ? text.substring(0, 40) : text;
                        }\
                        """)));
  }
}
