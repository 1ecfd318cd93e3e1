package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportNotWritable;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.ExecutionListener;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Puts a report back that the {@code clean} of a later project has deleted. Maven builds an
 * aggregator that is no parent after its modules. No goal of this plugin need run there, so this
 * listens to the events of the build.
 */
@DirectFileAccess("It reads reports after they are written.")
final class ReportKeeper implements InvocationHandler {

  private final ExecutionListener next;
  private final Path report;
  private final byte[] content;
  private final Log log;

  private ReportKeeper(ExecutionListener next, Path report, Log log) throws IOException {
    this.next = next;
    this.report = report;
    this.content = Files.readAllBytes(report);
    this.log = log;
  }

  /** Keeps a report to the end of the build, unless the user has asked to clean up last. */
  static void keep(Path report, MavenExecutionRequest build, Log log) {
    String lastGoal = build.getGoals().stream().reduce("", (earlier, later) -> later);
    if (lastGoal.endsWith("clean") || !Files.isRegularFile(report)) {
      return;
    }
    synchronized (build) {
      ExecutionListener next =
          Objects.requireNonNullElseGet(
              build.getExecutionListener(), AbstractExecutionListener::new);
      try {
        // A proxy also passes on the events that later releases of Maven add.
        build.setExecutionListener(
            (ExecutionListener)
                Proxy.newProxyInstance(
                    ExecutionListener.class.getClassLoader(),
                    new Class<?>[] {ExecutionListener.class},
                    new ReportKeeper(next, report, log)));
      } catch (IOException unreadable) {
        log.warn(
            "The report '%s' cannot be read, so a later clean may delete it.".formatted(report));
      }
    }
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("mojoSucceeded")
        && arguments[0] instanceof ExecutionEvent event
        && event.getMojoExecution().getGoal().equals("clean")
        && !Files.exists(report)) {
      restore();
    }
    try {
      return method.invoke(next, arguments);
    } catch (InvocationTargetException failure) {
      throw failure.getTargetException();
    }
  }

  private void restore() {
    try {
      ReportFiles.write(report, out -> out.write(content));
    } catch (ReportNotWritable failure) {
      log.warn(failure.getMessage());
    }
  }
}
