package dev.eoslint.differential.protocol;

import java.util.List;
import java.util.stream.Stream;

/**
 * A break of the protocol that a run has shown.
 *
 * @param lines where the program was, with its callers, such as {@code Main.java:12}
 */
record Violation(Kind kind, List<String> lines) {
  enum Kind {
    NOT_INITIALIZED,
    INITIALIZED_AGAIN,
    /** A begin within a transaction, or a commit or abort outside one. */
    OUT_OF_ORDER,
    SEND_OUTSIDE,
    /**
     * A transaction meets the next begin or the end of the process. A close counts too, unless it
     * follows a failure: then its abort is what the program wants.
     */
    LEFT_OPEN,
    COMMIT_AFTER_FAILURE,
    /** A call other than the commit, after the commit has timed out. */
    CALL_AFTER_TIMEOUT,
    /** An abort, after the producer has thrown a fatal error. */
    ABORT_AFTER_FATAL_ERROR,
    /** Any other call then. */
    CALL_AFTER_FATAL_ERROR,
    CALL_AFTER_CLOSE,
    /** A producer is used after another one of the same process has fenced it. */
    FENCED_BY_TWIN,
    /** No break in itself: a producer that is still open and usable is fenced by such a twin. */
    OPEN_TWIN,
    /** A thread uses a producer while another is in the middle of a transaction on it. */
    OVERLAP,
    /** No break in itself: an instance with another environment has the same id. */
    SAME_ID_IN_SECOND_INSTANCE
  }

  boolean breaksProtocol() {
    return kind != Kind.OPEN_TWIN && kind != Kind.SAME_ID_IN_SECOND_INSTANCE;
  }

  /** Returns a violation at the frames of {@code trace} that belong to a generated program. */
  static Violation at(Kind kind, Throwable trace) {
    return new Violation(
        kind,
        Stream.of(trace.getStackTrace())
            .filter(frame -> isGenerated(frame.getClassName()))
            .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
            .toList());
  }

  private static boolean isGenerated(String className) {
    return className.startsWith("p") && Character.isDigit(className.charAt(1));
  }
}
