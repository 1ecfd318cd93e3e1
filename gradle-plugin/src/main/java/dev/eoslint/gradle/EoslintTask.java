package dev.eoslint.gradle;

import dev.eoslint.fork.ClassDataArchive;
import dev.eoslint.fork.JvmOptions;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.inject.Inject;
import org.gradle.api.DefaultTask;
import org.gradle.api.GradleException;
import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.logging.LogLevel;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.tasks.Classpath;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.Internal;
import org.gradle.process.ExecOperations;
import org.gradle.work.DisableCachingByDefault;

/** Runs eoslint in a JVM of its own. */
@DisableCachingByDefault(because = "Only the analysis knows which files it reads.")
public abstract class EoslintTask extends DefaultTask {
  /** The jar of eoslint. */
  @Classpath
  public abstract ConfigurableFileCollection getTool();

  /** More options for its JVM. */
  @Input
  public abstract ListProperty<String> getJvmArgs();

  /** What the extension and the build say. The plugin sets it. */
  @Input
  public abstract ListProperty<String> getRequest();

  /** What the options of the command line say. */
  @Input
  public abstract ListProperty<String> getOverrides();

  /** The folder that files in the request are relative to. */
  @Internal
  public abstract DirectoryProperty getWorkingFolder();

  /** The folder for the class-data archive of its JVM. The plugin sets it. */
  @Internal
  public abstract DirectoryProperty getCacheFolder();

  /** Starts the JVM. */
  @Inject
  @SuppressWarnings("JavaxInjectOnAbstractMethod") // Gradle implements it.
  protected abstract ExecOperations getProcesses();

  void override(String name, Object value) {
    getOverrides().add(Lines.line(name, value));
  }

  /** Runs a task of {@code GradleMain}, logs what it prints, and fails as it says. */
  void run(String task) throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Optional<String> failure;
    Path status = getTemporaryDir().toPath().resolve("status.txt");
    Files.deleteIfExists(status);
    try (ProgressLog progress = new ProgressLog(getLogger(), status)) {
      progress.start();
      failure = fork(task, output);
    }
    String text = output.toString(StandardCharsets.UTF_8).stripTrailing();
    if (!text.isEmpty()) {
      // With --quiet, a failure still shows its findings.
      getLogger().log(failure.isPresent() ? LogLevel.QUIET : LogLevel.LIFECYCLE, text);
    }
    if (failure.isPresent()) {
      throw new GradleException(failure.get());
    }
  }

  /** Returns why the task fails. */
  Optional<String> fork(String task, ByteArrayOutputStream output) throws IOException {
    Path request = getTemporaryDir().toPath().resolve("request.txt");
    Path failure = request.resolveSibling("failure.txt");
    List<String> lines = new ArrayList<>(getRequest().get());
    lines.addAll(getOverrides().get());
    lines.add(Lines.line("request", request));
    Files.write(request, lines);
    Files.deleteIfExists(failure);
    List<String> options = new ArrayList<>(collector());
    ClassDataArchive archive = archiveFor(task);
    options.addAll(archive.options());
    int exitCode = java(options, List.of(task, request, failure), output);
    // With another exit code, Java may have been killed while it wrote the archive.
    if (exitCode == 0 || (exitCode == 1 && Files.exists(failure))) {
      archive.keep(/* whole= */ true);
    }
    archive.discard();
    if (exitCode == 0) {
      return Optional.empty();
    }
    return Optional.of(
        Files.exists(failure)
            ? Files.readString(failure)
            : "eoslint ended with exit code "
                + exitCode
                + ". Unless 'jvmArgs' are wrong, please report this fault with the lines above.");
  }

  /**
   * Returns the collector without threads, unless the user's options name another, with which Java
   * would not start. Only Java can tell, since options may be in the environment or in files.
   */
  private List<String> collector() throws IOException {
    List<String> collector = JvmOptions.collector();
    boolean alone =
        getJvmArgs().get().isEmpty() && JvmOptions.inEnvironment(System.getenv()).isEmpty();
    return alone || starts(collector) ? collector : List.of();
  }

  /** Returns the archive for a task. Only a check writes it, if its Java can. */
  private ClassDataArchive archiveFor(String task) throws IOException {
    if (!getCacheFolder().isPresent()) {
      return ClassDataArchive.NONE;
    }
    ClassDataArchive.Launch launch =
        new ClassDataArchive.Launch(
            getCacheFolder().get().getAsFile().toPath(),
            getTool().getFiles().stream().map(File::toPath).toList(),
            getJvmArgs().get(),
            System.getenv());
    return ClassDataArchive.of(launch, task.equals("check"), Instant.now())
        .ifAccepted(this::starts);
  }

  private boolean starts(List<String> options) throws IOException {
    List<String> trial = new ArrayList<>(options);
    trial.add("--dry-run");
    return java(trial, List.of(), new ByteArrayOutputStream()) == 0;
  }

  /** Returns the exit code. */
  private int java(List<String> options, List<Object> arguments, OutputStream output)
      throws IOException {
    List<String> general = JvmOptions.general();
    return getProcesses()
        .javaexec(jvm -> {
          jvm.setClasspath(getTool());
          jvm.getMainClass().set("dev.eoslint.cli.GradleMain");
          jvm.args(arguments);
          jvm.jvmArgs(general);
          jvm.jvmArgs(options);
          jvm.jvmArgs(getJvmArgs().get());
          jvm.setWorkingDir(getWorkingFolder().get().getAsFile());
          jvm.setStandardOutput(output);
          jvm.setErrorOutput(output);
          jvm.setIgnoreExitValue(true);
        })
        .getExitValue();
  }
}
