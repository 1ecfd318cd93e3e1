package dev.eoslint.maven;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * A failure in the JVM of the analysis, as plain values.
 *
 * @param cause the text of its innermost cause
 * @param frames the stack trace of that cause, for {@code mvn -e}
 */
record RemoteFailure(String message, String cause, List<StackTraceElement> frames)
    implements Serializable {

  private static final String OUT_OF_MEMORY =
      "eoslint ran out of memory. Give it more with -Deoslint.jvmArgs=-Xmx2g.";

  static RemoteFailure of(MojoExecutionException failure) {
    Throwable innermost =
        Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
            .reduce(failure, (outer, inner) -> inner);
    String message =
        innermost instanceof OutOfMemoryError
            ? OUT_OF_MEMORY
            : String.valueOf(failure.getMessage());
    String reason = String.valueOf(innermost.getMessage());
    // Maven appends the text of a cause to the message, unless the message has it already.
    return new RemoteFailure(
        message,
        message.contains(reason) ? reason : innermost.toString(),
        List.of(innermost.getStackTrace()));
  }

  MojoExecutionException toException() {
    Exception remote = new Exception(cause);
    remote.setStackTrace(frames.toArray(StackTraceElement[]::new));
    return new MojoExecutionException(message, remote);
  }
}
