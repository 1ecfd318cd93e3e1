package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ReportingMethods;
import dev.eoslint.analyzer.symbols.JavaType;

/** What calls of libraries mean in a poll loop. */
final class LoopCalls {

  private LoopCalls() {}

  /** Returns whether a call is not taken for work on records: it reads, collects or logs. */
  static boolean isHarmless(Invocation invocation) {
    return ReportingMethods.contains(invocation.method())
        || invocation
            .type()
            .map(JavaType::name)
            .filter(
                name ->
                    KafkaTypes.isData(name)
                        || isIn("java.lang", name)
                        || isIn("java.util", name)
                        || isIn("org.slf4j", name))
            .isPresent();
  }

  private static boolean isIn(String packageName, String type) {
    return type.lastIndexOf('.') == packageName.length() && type.startsWith(packageName);
  }
}
