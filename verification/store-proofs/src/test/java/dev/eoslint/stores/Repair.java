package dev.eoslint.stores;

import dev.eoslint.cli.InProcess;
import dev.eoslint.stores.Surroundings.Decision;
import dev.eoslint.stores.Surroundings.Reader;
import dev.eoslint.stores.Surroundings.SchemaTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Edits a generated service as a user would who does what the first build prints, and no more. */
final class Repair {

  private static final String WRITES = "<database writes>";
  private static final Pattern PARAMETER = Pattern.compile("// Add a parameter to \\S+ (.*)");
  private static final Pattern SCRIPT_TO_RUN =
      Pattern.compile("(?s)Wrote (\\S+/(\\S+\\.sql)).*with the statement in \\2");
  private static final Pattern FIELD = Pattern.compile("(?m)^(@Autowired .*;).*\\n");
  private static final Pattern BLANK = Pattern.compile("(?<![\\w.])<([a-z][^<>\\n]*)>");
  private static final Pattern OUTCOME = Pattern.compile("String (\\w+) =\\s+\\w+\\.once\\(");
  private static final Pattern LOOP = Pattern.compile("for \\(.* (\\w+) : ");
  private static final Predicate<String> IS_BEAN = code -> code.contains("@Bean");

  private final Project project;
  private final Billing billing;
  private final List<Parts> findings;
  private Map<String, String> classes;

  /** Advice that cannot be followed without guessing. */
  static final class Unclear extends Exception {
    private static final long serialVersionUID = 1;

    Unclear(String message) {
      super(message);
    }
  }

  Repair(Surroundings choices, Project project, Gate build) {
    this.project = project;
    billing = new Billing(choices);
    findings =
        build.findings().stream()
            .filter(finding -> Gate.fails(finding) || choices.reader() == Reader.FOLLOWS_INFOS)
            .toList();
  }

  boolean hasCodeForWrite() {
    return !snippets(IS_BEAN.negate()).isEmpty();
  }

  void apply() throws IOException, Unclear {
    if (findings.stream().anyMatch(finding -> printed(finding).contains("eoslint add-inbox"))) {
      writeInbox();
    }
    List<String> forListener = snippets(IS_BEAN.negate());
    if (forListener.stream().map(code -> BLANK.matcher(code).replaceAll("")).distinct().count()
        > 1) {
      throw new Unclear("The listener is given different code: " + forListener);
    }
    pasteIntoListener(forListener.get(0));
    snippets(IS_BEAN).forEach(bean -> addMember("Wiring", bean));
    ManagerEdits managers = new ManagerEdits(new Wiring(billing.choices()));
    for (Parts finding : findings) {
      if (finding.text("rule").equals("transaction-manager-mismatch")) {
        classes.put("Wiring", managers.follow(finding.text("fix"), classes.get("Wiring")));
      }
    }
    project.write(classes);
  }

  /** Runs the command. A statement that it leaves to the user goes into the service's script. */
  private void writeInbox() throws IOException, Unclear {
    InProcess command = InProcess.run(project.root(), "add-inbox");
    if (command.exitCode() != 0) {
      throw new Unclear("'eoslint add-inbox' has failed: " + command.err());
    }
    Matcher script = SCRIPT_TO_RUN.matcher(command.out() + command.err());
    if (script.find() && billing.choices().schemaTool() == SchemaTool.SCHEMA_SQL) {
      Files.writeString(
          project.resources().resolve("schema.sql"),
          Files.readString(project.root().resolve(script.group(1))),
          StandardOpenOption.APPEND);
    }
  }

  private List<String> snippets(Predicate<String> wanted) {
    return findings.stream()
        .map(Repair::javaOf)
        .filter(wanted.and(code -> !code.isEmpty()))
        .distinct()
        .toList();
  }

  private void pasteIntoListener(String snippet) throws Unclear {
    List<String> fields = FIELD.matcher(snippet).results().map(field -> field.group(1)).toList();
    String code = FIELD.matcher(snippet).replaceAll("") + "\n";
    Matcher loop = LOOP.matcher(code);
    String body;
    if (loop.find()) {
      // Its loop replaces the listener's.
      int start = code.indexOf('\n', loop.end()) + 1;
      body =
          code.substring(0, start).replaceAll("\\b" + loop.group(1) + "\\b", billing.element())
              + billing.locals()
              + filled(
                  code.substring(start)
                      .replaceAll("\\b" + loop.group(1) + "\\b(?=\\.)", billing.element()));
    } else {
      body = billing.forEachOrder(billing.locals() + filled(code));
    }
    classes = billing.classes(body);
    Matcher parameter = PARAMETER.matcher(snippet);
    if (parameter.find()) {
      String own = "(" + billing.choices().input().parameter;
      classes.put("Billing", classes.get("Billing").replace(own, own + ", " + parameter.group(1)));
    }
    fields.forEach(field -> addMember("Billing", field));
  }

  /** Returns the listener's checks, writes and sends, arranged as the snippet shows. */
  private String filled(String code) throws Unclear {
    Matcher outcome = OUTCOME.matcher(code);
    boolean catchesAround =
        outcome.find()
            && code.contains("Catch a rejection around this call")
            && billing.choices().decision() == Decision.REJECTION;
    String decision = catchesAround ? billing.throwingOrReturning() : billing.returningOutcome();
    String rest = code.replace("return <the outcome>;", "").replace("<sends>", "");
    for (var blank : BLANK.matcher(rest).results().toList()) {
      String text = blank.group(1);
      if (text.endsWith("database writes")) {
        rest = rest.replace(blank.group(), outcome.find(0) ? decision : WRITES);
      } else if (text.contains("unique to the event") && billing.choices().input().hasEventId()) {
        rest = rest.replace(blank.group(), "order.eventId()");
      } else if (text.equals("send the outcome") && outcome.find(0)) {
        rest = rest.replace(blank.group(), billing.sending(outcome.group(1)));
      } else {
        throw new Unclear("Nothing is known to fill " + blank.group());
      }
    }
    String guard = catchesAround ? billing.catchingAround(rest) : rest;
    return guard.contains(WRITES)
        ? billing.handling(writes -> guard.replace(WRITES, writes))
        : guard;
  }

  private void addMember(String type, String member) {
    classes.put(type, Billing.withMember(classes.get(type), member));
  }

  private static String printed(Parts finding) {
    return finding.text("fix") + "\n" + finding.text("fixCode");
  }

  private static String javaOf(Parts finding) {
    return finding.text("fixCodeLanguage").equals("java") ? finding.text("fixCode") : "";
  }
}
