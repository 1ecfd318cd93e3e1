package dev.eoslint.differential.protocol;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;

/** Stands in for {@code System}, {@code Thread} and {@code Executors} in a compiled program. */
public final class Host {
  public static final PrintStream out =
      new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
  public static final PrintStream err = out;

  private Host() {}

  /** Returns a value that differs between the instances of an application. */
  public static String getenv(String name) {
    return name + "-" + Run.current().scenario().instance();
  }

  public static long currentTimeMillis() {
    return Run.current().tick();
  }

  /** Ends the run. The {@code finally} blocks that the error passes are not observed. */
  public static void exit(int status) {
    Run.current().exit();
    throw new Error("Exit with " + status);
  }

  public static void sleep(long millis) throws InterruptedException {
    Thread.sleep(Math.min(millis, 1));
  }

  public static Thread newThread(Runnable task) {
    return Run.current().tasks().newThread(task);
  }

  public static ExecutorService newFixedThreadPool(int threads) {
    return new Pool(Run.current().tasks(), threads);
  }

  public static ExecutorService newSingleThreadExecutor() {
    return newFixedThreadPool(1);
  }

  public static ExecutorService newCachedThreadPool() {
    return newFixedThreadPool(Integer.MAX_VALUE);
  }
}
