package dev.eoslint.drills;

import org.jspecify.annotations.Nullable;

/** Fails a test whose drill has shown nothing, so that its assertions cannot pass by accident. */
@Api
public final class InconclusiveDrillError extends AssertionError {
  /** Why a drill has shown nothing. */
  public enum Reason {
    /** The broker, a topic or the group was not ready, or a callback failed. */
    COULD_NOT_RUN("The drill could not run"),
    /** The application was not exposed to the fault. */
    FAULT_NEVER_FIRED("The fault never fired"),
    /** The application did not get past the records. */
    NEVER_CAUGHT_UP("The application never caught up"),
    /** The drill cannot test something as it is set up, and the test has not accepted that. */
    CAVEAT_NOT_ACCEPTED("The drill would leave something untested");

    private final String headline;

    Reason(String headline) {
      this.headline = headline;
    }
  }

  private final Reason reason;

  InconclusiveDrillError(Reason reason, String detail) {
    this(reason, detail, null);
  }

  InconclusiveDrillError(Reason reason, String detail, @Nullable Throwable cause) {
    super(reason.headline + ": " + detail, cause);
    this.reason = reason;
  }

  /** Returns why the drill has shown nothing. */
  public Reason reason() {
    return reason;
  }
}
