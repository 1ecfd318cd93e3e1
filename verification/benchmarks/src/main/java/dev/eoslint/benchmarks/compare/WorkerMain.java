package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The process of a {@link Worker}. It does what eoslint's main method does, except for exiting, and
 * by reflection, since the jar can be of any revision.
 */
final class WorkerMain {
  private final Constructor<?> surroundings;
  private final Constructor<?> commandRun;
  private final Method exitCode;
  private final Object linter;

  private WorkerMain() throws ReflectiveOperationException {
    surroundings =
        type("Surroundings")
            .getDeclaredConstructor(
                InputStream.class,
                OutputStream.class,
                OutputStream.class,
                Map.class,
                Path.class,
                boolean.class);
    commandRun = type("CommandRun").getDeclaredConstructor(type("Surroundings"));
    exitCode = type("CommandRun").getDeclaredMethod("exitCode", Supplier.class, String[].class);
    Method newLinter = type("Main").getDeclaredMethod("linter");
    AccessibleObject.setAccessible(
        new AccessibleObject[] {surroundings, commandRun, exitCode, newLinter}, true);
    linter = newLinter.invoke(null);
  }

  /** Answers requests until its input ends. Each is a folder and arguments, separated by NUL. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    DataInputStream requests = new DataInputStream(System.in);
    DataOutputStream answers = new DataOutputStream(new BufferedOutputStream(System.out));
    System.setOut(System.err);
    WorkerMain worker = new WorkerMain();
    try {
      while (true) {
        OutcomeBytes.write(
            worker.run(Path.of(requests.readUTF()), requests.readUTF().split("\0", -1)), answers);
      }
    } catch (EOFException done) {
      System.exit(0);
    }
  }

  private Outcome run(Path folder, String[] arguments) throws ReflectiveOperationException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    long start = System.nanoTime();
    Duration before = cpu();
    Object run =
        commandRun.newInstance(
            surroundings.newInstance(
                InputStream.nullInputStream(), out, err, System.getenv(), folder, false));
    Supplier<Object> supplier = () -> linter;
    int code = (Integer) exitCode.invoke(run, supplier, arguments);
    return new Outcome(
        code,
        out.toString(StandardCharsets.UTF_8),
        err.toString(StandardCharsets.UTF_8),
        Duration.ofNanos(System.nanoTime() - start),
        cpu().minus(before),
        OptionalLong.empty());
  }

  private static Duration cpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("dev.eoslint.cli." + name);
  }
}
