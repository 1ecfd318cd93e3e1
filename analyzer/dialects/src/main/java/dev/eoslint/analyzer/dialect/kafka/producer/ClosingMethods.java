package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import java.util.Map;
import java.util.Set;

/**
 * Static methods of libraries that close what they are given.
 *
 * <p>Source: {@code org.apache.kafka.common.utils.Utils}, {@code IOUtils} of Commons IO, Hadoop and
 * Lucene, {@code Closeables} of Guava, {@code IoUtil} of Hutool. A method called {@code
 * closeQuietly} does this in each library that has one.
 */
public final class ClosingMethods {

  private static final String CLOSE_QUIETLY = "closeQuietly";

  private static final Map<String, Set<String>> METHODS =
      Map.of(
          "org.apache.kafka.common.utils.Utils", Set.of("closeAll", "closeAllQuietly"),
          "org.apache.commons.io.IOUtils", Set.of("close"),
          "org.apache.hadoop.io.IOUtils", Set.of("closeStream", "cleanupWithLogger"),
          "org.apache.lucene.util.IOUtils", Set.of("close", "closeWhileHandlingException"),
          "com.google.common.io.Closeables", Set.of("close"),
          "cn.hutool.core.io.IoUtil", Set.of("close", "closeIfPosible"));

  private ClosingMethods() {}

  /** Returns whether {@code invocation} closes its arguments. */
  public static boolean isOne(Invocation invocation) {
    return invocation.receiver().isEmpty()
        && (invocation.method().equals(CLOSE_QUIETLY)
            || METHODS.getOrDefault(invocation.typeName(), Set.of()).contains(invocation.method()));
  }

  /** Closes the arguments as far as they refer to objects, in their order. */
  public static void close(Invocation call) {
    for (AbstractValue argument : call.arguments()) {
      if (!argument.references().isEmpty()) {
        call.engine().close(argument, call.site(), call.state(), call.frame());
      }
    }
  }
}
