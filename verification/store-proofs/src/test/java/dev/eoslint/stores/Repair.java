package dev.eoslint.stores;

import dev.eoslint.cli.InProcess;
import dev.eoslint.stores.Surroundings.Reader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Edits a generated service as a user would who does what its builds print, and no more. */
final class Repair {

  private final Surroundings choices;
  private final Project project;
  private final List<Snippet> pasted = new ArrayList<>();
  private final Set<String> beans = new LinkedHashSet<>();
  private final List<String> wordsOnManagers = new ArrayList<>();

  /** Advice that cannot be followed without guessing. */
  static final class Unclear extends Exception {
    private static final long serialVersionUID = 1;

    Unclear(String message) {
      super(message);
    }
  }

  Repair(Surroundings choices, Project project) {
    this.choices = choices;
    this.project = project;
  }

  /** Takes the beans that a build prints, and its words on transaction managers. */
  void followOnBeans(Gate build) {
    for (Parts finding : read(build)) {
      if (javaOf(finding).contains("@Bean")) {
        beans.add(javaOf(finding));
      }
      if (finding.text("rule").equals("transaction-manager-mismatch")) {
        wordsOnManagers.add(finding.text("fix"));
      }
    }
  }

  /** Takes the call that a build prints for the repeated writes, and returns whether it has one. */
  boolean followOnWrites(Gate build) throws IOException, Unclear {
    List<Parts> findings =
        read(build).stream()
            .filter(finding -> !javaOf(finding).isEmpty() && !javaOf(finding).contains("@Bean"))
            .toList();
    if (findings.isEmpty()) {
      return false;
    }
    List<Snippet> snippets = new ArrayList<>();
    for (Parts finding : findings) {
      snippets.add(Snippet.in(finding, choices));
    }
    if (snippets.stream().map(each -> each.method() + each.call()).distinct().count() > 1) {
      throw new Unclear("The writes are given different code: " + snippets);
    }
    if (!hasPlaceFor(snippets.get(0))) {
      throw new Unclear("The writes are not where this belongs: " + snippets.get(0));
    }
    if (findings.stream().anyMatch(finding -> finding.text("fix").contains("eoslint add-inbox"))) {
      addInbox();
    }
    pasted.add(snippets.get(0));
    return true;
  }

  /** Writes the service with all advice that was taken, and with or without the later write. */
  void write(boolean laterWrite) throws IOException {
    Map<String, String> classes = new Billing(choices, laterWrite, List.copyOf(pasted)).classes();
    String wiring = classes.get("Wiring");
    for (String bean : beans) {
      wiring = Bean.withMember(wiring, bean);
    }
    for (String words : wordsOnManagers) {
      wiring = new ManagerEdits(new Wiring(choices)).follow(words, wiring);
    }
    classes.put("Wiring", wiring);
    project.write(classes);
  }

  /** Returns whether the writes that are still repeated run at the place that a snippet names. */
  private boolean hasPlaceFor(Snippet snippet) {
    boolean inService = choices.transaction().hasService();
    String method = inService ? Billing.SERVICE : Billing.LISTENER;
    return snippet.isFor(Billing.LISTENER, /* inCallback= */ false)
        || (pasted.isEmpty()
            && (snippet.isFor(method, /* inCallback= */ false)
                || (snippet.isFor(method, /* inCallback= */ true)
                    && choices.transaction().hasTemplate())));
  }

  /** Has the class written, and gives its table to the service's schema tool. */
  private void addInbox() throws IOException, Unclear {
    switch (choices.schemaTool()) {
      case HIBERNATE -> run("add-inbox");
      case SCHEMA_SQL ->
          append(
              "schema.sql",
              run("add-inbox")
                      .lines()
                      .map(String::strip)
                      .filter(line -> line.startsWith("CREATE TABLE IF NOT EXISTS "))
                      .findFirst()
                      .orElseThrow(() -> new Unclear("No statement suits schema.sql."))
                  + "\n");
      case FLYWAY -> addInboxWithMigration("db/migration/V2__inbox.sql");
      case LIQUIBASE_YAML -> {
        String file = "db/changelog/changes/002-inbox.sql";
        addInboxWithChangeLog(file);
        append("db/changelog/db.changelog-master.yaml", "  - include:\n      file: " + file + "\n");
      }
      case LIQUIBASE_XML -> {
        String file = "db/inbox.sql";
        addInboxWithChangeLog(file);
        Path log = project.resources().resolve("db/changelog.xml");
        String end = "</databaseChangeLog>";
        Files.writeString(
            log, Files.readString(log).replace(end, "  <include file=\"" + file + "\"/>\n" + end));
      }
    }
  }

  private void addInboxWithMigration(String resource) throws Unclear {
    run("add-inbox", "--migration", "src/main/resources/" + resource);
  }

  /** Adds Liquibase's header, without which it sends both statements at once and MySQL refuses. */
  private void addInboxWithChangeLog(String resource) throws IOException, Unclear {
    addInboxWithMigration(resource);
    Path file = project.resources().resolve(resource);
    Files.writeString(
        file, "--liquibase formatted sql\n--changeset billing:2\n" + Files.readString(file));
  }

  private void append(String resource, String text) throws IOException {
    Files.writeString(project.resources().resolve(resource), text, StandardOpenOption.APPEND);
  }

  /** Runs eoslint in the service's folder, and returns what it prints. */
  private String run(String... arguments) throws Unclear {
    InProcess command = InProcess.run(project.root(), arguments);
    if (command.exitCode() != 0) {
      throw new Unclear("'eoslint add-inbox' has failed: " + command.err());
    }
    return command.out() + command.err();
  }

  private List<Parts> read(Gate build) {
    return build.findings().stream()
        .filter(finding -> Gate.fails(finding) || choices.reader() == Reader.FOLLOWS_INFOS)
        .toList();
  }

  /** Returns the Java code of a finding. A comment that suppresses it is no cure. */
  private static String javaOf(Parts finding) {
    String code = finding.text("fixCode");
    return finding.text("fixCodeLanguage").equals("java") && !code.startsWith("// eoslint:ignore")
        ? code
        : "";
  }
}
