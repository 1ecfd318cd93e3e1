package dev.eoslint.drills;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An instance of the application, which is stopped once for each start. */
final class Instance implements AutoCloseable {
  private final Application application;
  private @Nullable AutoCloseable running;

  Instance(Application application) {
    this.application = application;
  }

  @CanIgnoreReturnValue
  AutoCloseable start() throws Exception {
    running =
        Objects.requireNonNull(
            application.start(), "Starting the application must return what stops it.");
    return running;
  }

  void stop() throws Exception {
    AutoCloseable stopping = running;
    running = null;
    if (stopping != null) {
      stopping.close();
    }
  }

  @Override
  public void close() throws Exception {
    stop();
  }

  /** Returns what a restart of this instance keeps although a crash would lose it. */
  List<Caveat> caveatsOfRestart() {
    return application instanceof RunningApplication
        ? List.of(Caveat.MEMORY_SURVIVES_RESTART)
        : List.of();
  }

  boolean isProcess() {
    return application instanceof ChildProcess;
  }
}
