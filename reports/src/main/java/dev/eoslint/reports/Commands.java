package dev.eoslint.reports;

import dev.eoslint.analyzer.model.InboxClass;
import java.io.Serializable;

/**
 * How the reader of a report runs eoslint.
 *
 * @param explainPrefix what stands before the name of a rule to explain it
 * @param fix what applies the safe fixes
 * @param unsafe the option that adds the unsafe ones
 * @param prune what removes stale entries from the baseline
 * @param strict what turns strict mode on
 * @param baseline what accepts the current findings
 * @param whyPrefix what stands before a file and line to ask about them
 * @param everySeverity what looks for findings of every severity
 * @param allInfos what follows "run" in the advice on how to list what fails no build
 * @param verbose the option that lists every place of a message
 * @param addInbox what writes the inbox class
 */
public record Commands(
    String explainPrefix,
    String fix,
    String unsafe,
    String prune,
    String strict,
    String baseline,
    String whyPrefix,
    String everySeverity,
    String allInfos,
    String verbose,
    String addInbox)
    implements Serializable {

  /** Those of the command {@code eoslint}. */
  public static final Commands COMMAND_LINE =
      new Commands(
          "eoslint explain ",
          "eoslint fix",
          "--unsafe",
          "eoslint baseline --prune",
          "--strict",
          "eoslint baseline",
          "eoslint why ",
          "--min-severity=info",
          "with --show-infos",
          "--verbose",
          InboxClass.COMMAND);

  /** The goals of the Maven plugin. */
  public static final Commands MAVEN =
      new Commands(
          "mvn eoslint:explain -Deoslint.rule=",
          "mvn eoslint:fix",
          "-Deoslint.fix.unsafe",
          "mvn eoslint:baseline -Deoslint.baseline.prune",
          "-Deoslint.strict",
          "mvn eoslint:baseline",
          "mvn eoslint:why -Deoslint.at=",
          "'mvn eoslint:check -Deoslint.minimumSeverity=info'",
          "with -Deoslint.showInfos",
          "-X",
          "mvn eoslint:add-inbox");

  /** The tasks of the Gradle plugin. */
  public static final Commands GRADLE =
      new Commands(
          "gradle eoslintExplain --rule=",
          "gradle eoslintFix",
          "--unsafe",
          "gradle eoslintBaseline --prune",
          "'strict = true'",
          "gradle eoslintBaseline",
          "gradle eoslintWhy --at=",
          "'gradle eoslintCheck --min-severity=info'",
          "'gradle eoslintCheck --show-infos'",
          "--verbose",
          "gradle eoslintAddInbox");

  /** Returns the text of a fix with the reader's own command. */
  public String inFix(String text) {
    return text.replace(InboxClass.COMMAND, addInbox);
  }

  String explain(String rule) {
    return explainPrefix + rule;
  }
}
