package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.cli.InProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A service with one listener, to which {@code eoslint add-inbox} has added its class.
 *
 * @param migration the printed statements for the table and its index
 * @param repeatable the printed statement for a script that runs at every start
 */
record InboxService(Project project, List<String> migration, String repeatable) {

  /** What the class opens its transaction on. */
  enum Form {
    JDBC,
    JPA
  }

  static InboxService write(Form form, String boot, String dependencies, Path root)
      throws IOException {
    Parts parts =
        new Parts(
            Map.of(
                "server",
                "postgresql",
                "starter",
                form == Form.JPA ? "data-jpa" : "jdbc",
                "dependencies",
                dependencies,
                "imports",
                "org.springframework.jdbc.core.JdbcTemplate",
                "fields",
                Map.of("jdbc", "JdbcTemplate")));
    Project project = new Project(parts, boot, root);
    String work =
        """
        jdbc.update("UPDATE accounts SET credit = credit - 1 WHERE id = ?", event.account());
        kafka.send("paid", event.account());
        """;
    project.write(Map.of("Billing", project.listener("Billing", "String", false, work)));
    InProcess command =
        InProcess.run(
            root, "add-inbox", "--migration", "src/main/resources/db/migration/V1__inbox.sql");
    assertThat(command.exitCode()).as(command.out() + command.err()).isZero();
    List<String> printed = command.out().lines().filter(line -> line.endsWith(";")).toList();
    assertThat(printed).hasSize(3);
    return new InboxService(project, printed.subList(0, 2), printed.get(2));
  }
}
