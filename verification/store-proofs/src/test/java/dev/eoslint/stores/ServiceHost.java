package dev.eoslint.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Compiles and runs generated services of one version of Boot, one at a time. The resource {@code
 * Host} holds them in a process of its own.
 */
final class ServiceHost {

  private final Servers servers = new Servers();
  private final Map<Server, Databases> databases = new EnumMap<>(Server.class);
  private final Libraries libraries;
  private final Path folder;
  private final Process process;
  private final Writer commands;
  private final BufferedReader answers;

  /** What goes wrong in a run. */
  enum Fault {
    NO_FAILURE,

    /** A file or a row that one order needs after its first write is missing until an abort. */
    FAILED_WORK,

    /** The first commit of each offset fails, after the database has committed. */
    FAILED_COMMIT
  }

  /** A step that has no result to compare. */
  static final class Broken extends Exception {
    private static final long serialVersionUID = 1;

    private final String step;

    Broken(String step, String message) {
      super(message);
      this.step = step;
    }

    String step() {
      return step;
    }
  }

  ServiceHost(List<Project> projects, Path folder) throws IOException, InterruptedException {
    this.folder = Files.createDirectories(folder);
    libraries = new Libraries(projects, folder.resolve("libraries"));
    Path sources = Files.createDirectories(folder.resolve("driver"));
    Files.copy(
        Path.of("src/test/resources/surroundings/Host.java.txt"), sources.resolve("Host.java"));
    Path classes = folder.resolve("classes");
    assertThat(libraries.compile(sources, libraries.all(), classes)).isEmpty();
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+UseSerialGC",
                "-Xms512m",
                "-Dliquibase.analytics.enabled=false",
                "-cp",
                classes + File.pathSeparator + libraries.all(),
                "driver.Host")
            .directory(folder.toFile())
            .redirectError(folder.resolve("errors").toFile())
            .start();
    commands = process.outputWriter(UTF_8);
    answers = process.inputReader(UTF_8);
  }

  /** Drops the tables of the last service. */
  void clear(Server server) throws IOException, InterruptedException {
    if (!databases.containsKey(server)) {
      databases.put(server, new Databases(server, servers.running(server)));
    }
    databases.get(server).clear();
  }

  /** Compiles and starts a service. */
  Started start(Surroundings choices, Project project)
      throws IOException, InterruptedException, Broken {
    String jars = libraries.of(project);
    Path root = project.root().toAbsolutePath();
    String errors = libraries.compile(root.resolve("src"), jars, root.resolve("target/classes"));
    if (!errors.isEmpty()) {
      throw new Broken("COMPILE", errors.replace(root.toString(), "").replaceAll("\\s+", " "));
    }
    RunningServer server = servers.running(choices.server());
    String started =
        ask(
            "START",
            root.toString(),
            jars,
            "--store.port=" + server.port(),
            // No client can be made with this address, so nothing reaches a broker.
            "--spring.kafka.bootstrap-servers=none",
            "--spring.kafka.admin.auto-create=false",
            "--spring.datasource.hikari.minimum-idle=0",
            "--shop.db.minimum-idle=0",
            "--ledger.db.minimum-idle=0",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error");
    Started service = new Started(choices);
    if (!started.equals("STARTED")) {
      service.close();
      throw new Broken("START", started);
    }
    return service;
  }

  void stop() throws IOException, InterruptedException {
    process.destroyForcibly().waitFor();
    databases.values().forEach(Databases::close);
    servers.stop();
  }

  /** A service whose context serves several runs. Each begins with fresh accounts. */
  final class Started implements AutoCloseable {
    private final Surroundings choices;
    private final Databases store;

    private Started(Surroundings choices) {
      this.choices = choices;
      store = databases.get(choices.server());
    }

    /** Runs it with one consumer. A transaction must fail if and only if there is a fault. */
    Result run(Orders orders, Fault fault) throws IOException, Broken {
      fill();
      if (fault == Fault.FAILED_WORK) {
        breakWork();
      }
      boolean failed = false;
      String answer = deliver(orders, 1, fault == Fault.FAILED_COMMIT);
      for (; answer.equals("ABORTED") || answer.equals("COMMIT FAILED"); answer = ask("GO ON")) {
        if (fault == Fault.FAILED_WORK && !failed) {
          mendWork();
        }
        failed = true;
      }
      Result result = resultOf(answer);
      if (failed == (fault == Fault.NO_FAILURE)) {
        throw new Broken(
            fault.name(),
            (failed ? "a transaction was aborted: " : "no transaction failed: ") + result);
      }
      return result;
    }

    /** Runs it with three consumers in step, whose containers retry any conflict. */
    Result runThreeConsumers(Orders orders) throws IOException {
      fill();
      return resultOf(deliver(orders, 3, /* failsCommits= */ false)).unordered();
    }

    @Override
    public void close() throws IOException {
      assertThat(ask("STOP")).isEqualTo("STOPPED");
    }

    private void fill() throws IOException {
      store.fill();
      for (String account : Orders.CREDITS.keySet()) {
        Files.writeString(termsOf(account), "net");
      }
    }

    private void breakWork() throws IOException {
      if (choices.checked()) {
        Files.delete(termsOf(Orders.UNLUCKY));
      } else {
        store.execute("DELETE FROM customers WHERE id = '%s'".formatted(Orders.UNLUCKY));
      }
    }

    private void mendWork() throws IOException {
      if (choices.checked()) {
        Files.writeString(termsOf(Orders.UNLUCKY), "net");
      } else {
        store.execute("INSERT INTO customers VALUES ('%s')".formatted(Orders.UNLUCKY));
      }
    }

    private Path termsOf(String account) throws IOException {
      return Files.createDirectories(folder.resolve("terms")).resolve(account);
    }

    private String deliver(Orders orders, int consumers, boolean failsCommits) throws IOException {
      return ask(
          "RUN",
          String.valueOf(consumers),
          String.valueOf(failsCommits),
          String.join("\t", orders.values()));
    }

    private Result resultOf(String answer) {
      List<String> words = List.of(answer.split("\t", 0));
      assertThat(words.get(0)).as("the answer for %s", choices).containsOnlyDigits();
      return new Result(
          Integer.parseInt(words.get(0)), words.subList(1, words.size()), store.rows());
    }
  }

  private String ask(String... words) throws IOException {
    commands.write(String.join("\t", words) + "\n");
    commands.flush();
    String answer = answers.readLine();
    if (answer == null) {
      throw new IOException(
          "The host has ended. See the last service's log.\n"
              + Files.readString(folder.resolve("errors")));
    }
    return answer;
  }
}
