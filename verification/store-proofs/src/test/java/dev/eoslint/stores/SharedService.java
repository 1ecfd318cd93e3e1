package dev.eoslint.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs many listeners of one client in one application. Maven builds it with its version of Spring
 * Boot, and the resource {@code Driver} calls the listeners in a process of its own.
 */
final class SharedService {

  private static final int RETRIES = 3;
  private static final int NO_CRASH = -1;

  /** Matches the values that are new in each run: random UUIDs, ObjectIds and serial numbers. */
  private static final Pattern GENERATED =
      Pattern.compile("\\w{8}-\\w{4}-4\\w{3}-\\w{4}-\\w{12}|\\p{XDigit}{24}|serial=\\d+");

  private final Project project;
  private final Contents store;
  private final Writer commands;
  private final BufferedReader answers;

  /** The committed records and the state of the store, once the record is not delivered again. */
  private record End(String output, List<String> state) {}

  private SharedService(Project project, Contents store, Process driver) {
    this.project = project;
    this.store = store;
    this.commands = driver.outputWriter(UTF_8);
    this.answers = driver.inputReader(UTF_8);
  }

  /** Returns what each combination does. All must have the same client and version of Boot. */
  static Map<Combination, Harm> observe(List<Combination> all, RunningServer server, Path folder)
      throws IOException, InterruptedException {
    Project project = new Project(all.get(0).parts(), all.get(0).boot(), folder);
    List<Listener> listeners =
        IntStream.range(0, all.size())
            .mapToObj(index -> new Listener(all.get(index), index))
            .toList();
    Map<String, String> classes = new HashMap<>();
    listeners.forEach(listener -> classes.putAll(listener.classes(project)));
    project.write(classes);
    server.contents().clear();
    project.parts().text("schema").lines().forEach(server.contents()::execute);
    Process driver = start(project, build(project), server.port());
    try {
      SharedService service = new SharedService(project, server.contents(), driver);
      Map<Combination, Harm> observed = new LinkedHashMap<>();
      for (Listener listener : listeners) {
        observed.put(listener.choices(), service.harmOf(listener));
      }
      return observed;
    } finally {
      driver.destroyForcibly().waitFor();
    }
  }

  /** Compiles the project with the driver, and returns its class path. */
  private static String build(Project project) throws IOException, InterruptedException {
    Path driver = Files.createDirectories(project.sources().resolveSibling("driver"));
    Files.copy(
        Path.of("src/test/resources/combinations/Driver.java.txt"), driver.resolve("Driver.java"));
    Maven.run(project.root(), "compile", "dependency:build-classpath", "-Dmdep.outputFile=jars");
    return project.root().resolve("target/classes")
        + File.pathSeparator
        + Files.readString(project.root().resolve("jars"));
  }

  private static Process start(Project project, String classPath, int port) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classPath,
            "driver.Driver",
            "--store.port=" + port,
            "--spring.kafka.admin.auto-create=false",
            "--spring.kafka.listener.auto-startup=false",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error")
        .redirectError(project.root().resolve("errors").toFile())
        .start();
  }

  private Harm harmOf(Listener listener) throws IOException {
    reset();
    End clean = finish(listener);
    if (!clean.output.startsWith("COMMITTED")) {
      return Harm.NEVER_WORKS;
    }
    reset();
    assertThat(deliver(listener, /* commits= */ false, NO_CRASH)).isEqualTo("ABORTED");
    End retried = finish(listener);
    if (!retried.equals(clean)) {
      return retried.state.equals(clean.state) ? Harm.OTHER_OUTPUT : Harm.OTHER_STATE;
    }
    for (int call = 2; ; call++) {
      reset();
      String first = deliver(listener, /* commits= */ false, call);
      assertThat(first).as("%s", listener).isIn("ABORTED", "CRASHED");
      if (first.equals("ABORTED")) {
        return Harm.NONE;
      } else if (!finish(listener).equals(clean)) {
        return Harm.AFTER_CRASH;
      }
    }
  }

  private void reset() {
    store.empty();
    project.parts().text("given").lines().forEach(store::execute);
  }

  /** Delivers the record until it commits or the retries are used up. */
  private End finish(Listener listener) throws IOException {
    String output = "";
    for (int attempt = 0; attempt < RETRIES && !output.startsWith("COMMITTED"); attempt++) {
      output = deliver(listener, /* commits= */ true, NO_CRASH);
    }
    return new End(
        masked(output), store.read().stream().map(SharedService::masked).sorted().toList());
  }

  static String masked(String text) {
    return GENERATED.matcher(text).replaceAll("*");
  }

  /**
   * Delivers the record once, and returns the driver's answer.
   *
   * @param crashAt the call to the store before which the listener crashes
   */
  private String deliver(Listener listener, boolean commits, int crashAt) throws IOException {
    commands.write(listener.beanName() + " " + commits + " " + crashAt + "\n");
    commands.flush();
    String answer = answers.readLine();
    if (answer == null) {
      throw new IOException(
          "The service has ended:\n" + Files.readString(project.root().resolve("errors")));
    }
    return answer;
  }
}
