package dev.eoslint.stores;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.stores.InboxService.Form;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts Spring Boot with the inbox class, with and without something that creates its table. */
@Tag("slow")
@Timeout(value = 5, unit = MINUTES)
final class InboxStartTest {

  private static final Servers SERVERS = new Servers();
  private static final String OLD = "2.7.18";
  private static final String NEW = "4.2.0";
  private static final String LAZY = "main.lazy-initialization=true";
  private static final String MANUAL_COMMIT = "datasource.hikari.auto-commit=false";
  private static final String DEFERRED = "data.jpa.repositories.bootstrap-mode=deferred";
  private static final String FLYWAY = "flyway.enabled=true ";
  private static final String SCRIPT = "sql.init.mode=always ";
  private static final String DDL = "jpa.hibernate.ddl-auto=";
  private static final List<String> WORKS = List.of("started", "first", "first", "purged 1");

  @AfterAll
  static void stopServers() throws IOException, InterruptedException {
    SERVERS.stop();
  }

  @Nested
  final class JdbcOnOldBoot extends Checks {
    JdbcOnOldBoot() {
      super(Form.JDBC, OLD);
    }
  }

  @Nested
  final class JdbcOnNewBoot extends Checks {
    JdbcOnNewBoot() {
      super(Form.JDBC, NEW);
    }
  }

  @Nested
  final class JpaOnOldBoot extends JpaChecks {
    JpaOnOldBoot() {
      super(OLD);
    }
  }

  @Nested
  final class JpaOnNewBoot extends JpaChecks {
    JpaOnNewBoot() {
      super(NEW);
    }
  }

  abstract static class JpaChecks extends Checks {
    JpaChecks(String boot) {
      super(Form.JPA, boot);
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          DDL + "update",
          DDL + "create-drop",
          "jpa.generate-ddl=true",
          DDL + "update " + DEFERRED,
          DDL + "update " + LAZY,
          DDL + "update " + MANUAL_COMMIT,
          DDL + "validate " + FLYWAY + DEFERRED,
          "jpa.defer-datasource-initialization=true " + SCRIPT + LAZY
        })
    void startsTwiceWithHibernatesSettings(String settings) throws Exception {
      assertStartsTwice(settings);
    }

    @Test
    void startsOnAnEmbeddedDatabaseWithoutSettings() {
      assertThat(start("sql.init.mode=never")).isEqualTo(WORKS);
    }

    @ParameterizedTest
    @ValueSource(strings = {DDL + "validate", DEFERRED})
    void refusesToStartIfHibernateCreatesNothing(String settings) throws Exception {
      assertRefuses(settings);
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Checks {
    private final Form form;
    private final String boot;
    private InboxService service;
    private URLClassLoader loader;
    private Function<List<String>, List<String>> starts;

    Checks(Form form, String boot) {
      this.form = form;
      this.boot = boot;
    }

    @BeforeAll
    @SuppressWarnings("unchecked") // Starts is such a function.
    void build(@TempDir Path folder) throws Exception {
      String flyway =
          boot.equals(OLD)
              ? "org.flywaydb:flyway-core"
              : "org.springframework.boot:spring-boot-starter-flyway org.flywaydb:flyway-database-postgresql";
      service =
          InboxService.write(form, boot, "com.h2database:h2 " + flyway, folder.resolve("service"));
      Project project = service.project();
      Files.writeString(project.resources().resolve("schema.sql"), service.repeatable());
      Files.copy(
          Path.of("src/test/resources/inbox/Starts.java.txt"),
          project.sources().resolve("Starts.java"));
      String jars = new Libraries(List.of(project), folder.resolve("libraries")).of(project);
      Path classes = compile(jars, Files.createDirectory(folder.resolve("classes")));
      List<URL> urls =
          new ArrayList<>(List.of(classes.toUri().toURL(), project.resources().toUri().toURL()));
      for (String jar : jars.split(File.pathSeparator, 0)) {
        urls.add(Path.of(jar).toUri().toURL());
      }
      loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
      starts =
          (Function<List<String>, List<String>>)
              loader.loadClass("example.Starts").getConstructor().newInstance();
    }

    @AfterAll
    void close() throws IOException {
      loader.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", LAZY, MANUAL_COMMIT})
    void refusesToStartWithoutItsTable(String settings) throws Exception {
      assertRefuses(settings);
    }

    @ParameterizedTest
    @ValueSource(strings = {FLYWAY, FLYWAY + LAZY, FLYWAY + MANUAL_COMMIT, SCRIPT, SCRIPT + LAZY})
    void startsTwiceWithAMigrationOrAScript(String settings) throws Exception {
      assertStartsTwice(settings);
    }

    void assertRefuses(String settings) throws Exception {
      assertThat(start(emptyDatabase() + settings))
          .singleElement()
          .asString()
          .contains(service.migration());
    }

    void assertStartsTwice(String settings) throws Exception {
      String all = emptyDatabase() + settings;

      assertThat(start(all)).isEqualTo(WORKS);
      assertThat(start(all)).isEqualTo(WORKS);
    }

    /** Returns what has happened in a start with some settings under {@code spring}. */
    List<String> start(String settings) {
      Map<String, String> arguments = new LinkedHashMap<>();
      // No client can be made with this address, so nothing reaches a broker.
      String defaults =
          "kafka.bootstrap-servers=none config.name=none main.banner-mode=off flyway.enabled=false"
              + " datasource.hikari.minimum-idle=0 ";
      for (String setting : (defaults + settings).split(" +", 0)) {
        arguments.put(setting.substring(0, setting.indexOf('=')), "--spring." + setting);
      }
      arguments.put("logging", "--logging.level.root=off");
      Thread thread = Thread.currentThread();
      ClassLoader before = thread.getContextClassLoader();
      thread.setContextClassLoader(loader);
      try {
        return starts.apply(List.copyOf(arguments.values()));
      } finally {
        thread.setContextClassLoader(before);
      }
    }

    /** Drops all tables, and returns the setting that leads to the database. */
    private static String emptyDatabase() throws IOException, InterruptedException {
      RunningServer server = SERVERS.running(Server.POSTGRESQL);
      server.contents().clear();
      return "datasource.url=" + Server.POSTGRESQL.url(server.port()) + " ";
    }

    /** Compiles the application without its listener, as Java 8 if Spring Boot allows that. */
    private Path compile(String jars, Path classes) {
      List<String> arguments =
          new ArrayList<>(
              List.of("--release", boot.equals(OLD) ? "8" : "17", "-proc:none", "-cp", jars));
      arguments.addAll(List.of("-d", classes.toString()));
      for (String name : List.of("App", "KafkaInbox", "Starts")) {
        arguments.add(service.project().sources().resolve(name + ".java").toString());
      }
      ByteArrayOutputStream errors = new ByteArrayOutputStream();
      int exitCode =
          ToolProvider.getSystemJavaCompiler()
              .run(null, errors, errors, arguments.toArray(String[]::new));
      assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
      return classes;
    }
  }
}
