package dev.eoslint.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.stores.Surroundings.Decision;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compiles and runs generated services of one version of Boot, one at a time. The resource {@code
 * Host} holds them in a process of its own.
 */
final class ServiceHost {

  /** Ann's two orders need two ids, and Bob's is more than his credit. */
  private static final List<String> ORDERS =
      List.of("e1,ann,60", "e2,bob,60", "e3,cat,60", "e4,ann,30");

  private static final Map<String, Long> CREDITS = Map.of("ann", 100L, "bob", 10L, "cat", 100L);

  /** The account whose order fails in the work. */
  private static final String UNLUCKY = "cat";

  private final Servers servers = new Servers();
  private final Set<Server> withOtherDatabase = EnumSet.noneOf(Server.class);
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
    Contents store = servers.running(server).contents();
    store.clear();
    if (withOtherDatabase.add(server)) {
      store.execute("CREATE DATABASE " + Wiring.OTHER_DATABASE);
    }
  }

  /**
   * Compiles and starts a service, and runs it with each fault. Returns how each step that went
   * wrong differs from what the service is meant to do.
   */
  Map<String, String> deviations(Surroundings choices, Project project, Fault... faults)
      throws IOException, InterruptedException {
    String jars = libraries.of(project);
    Path root = project.root().toAbsolutePath();
    String errors = libraries.compile(root.resolve("src"), jars, root.resolve("target/classes"));
    if (!errors.isEmpty()) {
      return Map.of("COMPILE", errors.replace(root.toString(), "").replaceAll("\\s+", " "));
    }
    RunningServer server = servers.running(choices.server());
    Map<String, String> deviations = new TreeMap<>();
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
    if (started.equals("STARTED")) {
      for (Fault fault : faults) {
        run(choices, server.contents(), fault)
            .ifPresent(deviation -> deviations.put(fault.name(), deviation));
      }
    } else {
      deviations.put("START", started);
    }
    assertThat(ask("STOP")).isEqualTo("STOPPED");
    return deviations;
  }

  void stop() throws IOException, InterruptedException {
    process.destroyForcibly().waitFor();
    servers.stop();
  }

  private Optional<String> run(Surroundings choices, Contents store, Fault fault)
      throws IOException {
    fill(store);
    Path terms = folder.resolve("terms").resolve(UNLUCKY);
    if (fault == Fault.FAILED_WORK) {
      if (choices.checked()) {
        Files.delete(terms);
      } else {
        store.execute("DELETE FROM customers WHERE id = '%s'".formatted(UNLUCKY));
      }
    }
    boolean failed = false;
    String answer =
        ask("RUN", String.valueOf(fault == Fault.FAILED_COMMIT), String.join("\t", ORDERS));
    for (; answer.equals("ABORTED") || answer.equals("COMMIT FAILED"); answer = ask("GO ON")) {
      if (fault == Fault.FAILED_WORK && !failed) {
        if (choices.checked()) {
          Files.writeString(terms, "net");
        } else {
          store.execute("INSERT INTO customers VALUES ('%s')".formatted(UNLUCKY));
        }
      }
      failed = true;
    }
    List<String> end = new ArrayList<>(List.of(answer));
    store.read().stream()
        .filter(row -> row.startsWith("accounts") || row.startsWith("payments"))
        .map(SharedService::masked)
        .sorted()
        .forEach(end::add);
    if (!end.equals(intendedEnd(choices))) {
      return Optional.of(end.toString());
    }
    return failed == (fault != Fault.NO_FAILURE)
        ? Optional.empty()
        : Optional.of(failed ? "a transaction was aborted" : "no transaction failed");
  }

  /** Empties the tables, also any that a repair has added, and opens the accounts. */
  private void fill(Contents store) throws IOException {
    store.execute("DELETE FROM payments");
    store.read().stream()
        .map(row -> row.substring(0, row.indexOf('{')))
        .distinct()
        .filter(table -> !table.matches("(?i)flyway_schema_history|databasechangelog.*"))
        .forEach(table -> store.execute("DELETE FROM " + table));
    Path terms = Files.createDirectories(folder.resolve("terms"));
    for (Map.Entry<String, Long> account : CREDITS.entrySet()) {
      String name = account.getKey();
      store.execute("INSERT INTO accounts VALUES ('%s', %s)".formatted(name, account.getValue()));
      store.execute("INSERT INTO customers VALUES ('%s')".formatted(name));
      Files.writeString(terms.resolve(name), "net");
    }
  }

  /** Returns the committed offset and records, and the rows, if each order is handled once. */
  private static List<String> intendedEnd(Surroundings choices) {
    Map<String, Long> credits = new TreeMap<>(CREDITS);
    List<String> sent = new ArrayList<>();
    List<String> end = new ArrayList<>();
    for (String order : ORDERS) {
      String account = order.split(",", 0)[1];
      long amount = Long.parseLong(order.split(",", 0)[2]);
      boolean paid = choices.decision() == Decision.ALWAYS_PAID || credits.get(account) >= amount;
      sent.add("%s:%s:amount %s".formatted(paid ? "paid" : "declined", account, amount));
      if (paid) {
        credits.merge(account, -amount, Long::sum);
        end.add("payments{*, account=%s, amount=%s, terms=net}".formatted(account, amount));
      }
    }
    credits.forEach((name, left) -> end.add("accounts{id=%s, credit=%s}".formatted(name, left)));
    end.sort(null);
    end.add(0, "offset " + ORDERS.size() + " " + sent);
    return end;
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
