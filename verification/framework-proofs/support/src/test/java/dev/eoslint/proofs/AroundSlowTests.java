package dev.eoslint.proofs;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Like {@code @BeforeAll} and {@code @AfterAll}, but only if a test with {@code @Tag("slow")} runs,
 * so that the other tests of the class need no broker. Register it in a static field.
 */
final class AroundSlowTests implements BeforeEachCallback, AfterAllCallback {

  /** The task runs once, and repeats its failure for each later test. */
  private final FutureTask<?> start;

  private final Runnable stop;

  AroundSlowTests(Runnable start, Runnable stop) {
    this.start = new FutureTask<>(start, null);
    this.stop = stop;
  }

  @Override
  public void beforeEach(ExtensionContext test) throws ExecutionException, InterruptedException {
    if (test.getTags().contains("slow")) {
      start.run();
      start.get();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (start.isDone()) {
      stop.run();
    }
  }
}
