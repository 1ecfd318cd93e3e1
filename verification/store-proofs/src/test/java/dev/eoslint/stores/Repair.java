package dev.eoslint.stores;

import dev.eoslint.cli.InProcess;
import dev.eoslint.stores.Surroundings.Reader;
import dev.eoslint.stores.Surroundings.SchemaTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Edits a generated service as a user would who does what its builds print, and no more. */
final class Repair {

  private static final Pattern SCRIPT_TO_RUN =
      Pattern.compile("(?s)Wrote (\\S+/(\\S+\\.sql)).*with the statement in \\2");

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

  /** Runs the command. A statement that it leaves to the user goes into the service's script. */
  private void addInbox() throws IOException, Unclear {
    InProcess command = InProcess.run(project.root(), "add-inbox");
    if (command.exitCode() != 0) {
      throw new Unclear("'eoslint add-inbox' has failed: " + command.err());
    }
    Matcher script = SCRIPT_TO_RUN.matcher(command.out() + command.err());
    if (script.find() && choices.schemaTool() == SchemaTool.SCHEMA_SQL) {
      Files.writeString(
          project.resources().resolve("schema.sql"),
          Files.readString(project.root().resolve(script.group(1))),
          StandardOpenOption.APPEND);
    }
  }

  private List<Parts> read(Gate build) {
    return build.findings().stream()
        .filter(finding -> Gate.fails(finding) || choices.reader() == Reader.FOLLOWS_INFOS)
        .toList();
  }

  private static String javaOf(Parts finding) {
    return finding.text("fixCodeLanguage").equals("java") ? finding.text("fixCode") : "";
  }
}
