package dev.eoslint.benchmarks.report;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The built command line of eoslint. */
public final class EoslintCommand {

  /** Exit codes with which a report was written: clean, findings, something was not analysed. */
  private static final Set<Integer> REPORTED = Set.of(0, 1, 3);

  /** The first call may have to build eoslint. */
  private static final Duration FOR_THE_BUILD = Duration.ofMinutes(30);

  /** A row of the table of rules in Markdown. */
  private static final Pattern RULE_ROW = Pattern.compile("(?m)^\\| \\[([a-z0-9-]+)]\\(");

  private final Launcher launcher;
  private final List<String> options;
  private final Duration patience;

  /**
   * Creates the command.
   *
   * @param options more options for its {@code check} and {@code map}
   * @param patience how long one tree may take
   */
  public EoslintCommand(Launcher launcher, List<String> options, Duration patience) {
    this.launcher = launcher;
    this.options = List.copyOf(options);
    this.patience = patience;
  }

  /**
   * Returns the names of the rules it has. The launcher builds eoslint on this call if it must, so
   * that later calls measure only eoslint.
   *
   * @throws IOException when it tells none
   */
  public Set<String> rules() throws IOException, InterruptedException {
    Outcome outcome = launcher.run(List.of("rules", "--markdown"), Path.of(""), FOR_THE_BUILD);
    Set<String> rules = new TreeSet<>();
    Matcher rows = RULE_ROW.matcher(outcome.output());
    while (rows.find()) {
      rules.add(rows.group(1));
    }
    if (rules.isEmpty()) {
      throw new IOException("'eoslint rules' lists no rules. " + outcome.errors());
    }
    return rules;
  }

  /**
   * Lints one tree.
   *
   * @param repository the repository that the tree is of
   * @param tree its root
   * @throws IOException when the command cannot be started
   */
  public TreeRun lint(String repository, Path tree) throws IOException, InterruptedException {
    return lint(repository, tree, ".");
  }

  /** Lints one folder of a tree, given from its root. */
  public TreeRun lint(String repository, Path tree, String folder)
      throws IOException, InterruptedException {
    Outcome outcome = run("check", tree, folder);
    try {
      requireReport(outcome, "findings");
      TreeReport report = TreeReport.parse(repository, outcome.output());
      for (ReportedFinding finding : report.findings()) {
        if (!finding.place().isInLibrary() && !Files.exists(tree.resolve(finding.place().file()))) {
          throw new IOException("The tree lies in another project, which was linted.");
        }
      }
      return new TreeRun(repository, outcome.wall(), outcome.cpu(), outcome.exitCode(), report, "");
    } catch (IOException unusable) {
      return new TreeRun(
          repository,
          outcome.wall(),
          outcome.cpu(),
          outcome.exitCode(),
          TreeReport.NONE,
          String.valueOf(unusable.getMessage()));
    }
  }

  /**
   * Maps one tree.
   *
   * @throws IOException when the command cannot be started or writes no map
   */
  public MapReport map(Path tree) throws IOException, InterruptedException {
    Outcome outcome = run("map", tree, ".");
    requireReport(outcome, "pipelines");
    return MapReport.parse(outcome.exitCode(), outcome.output());
  }

  private Outcome run(String subcommand, Path tree, String folder)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(subcommand, "--format=json"));
    arguments.addAll(options);
    arguments.add(folder);
    return launcher.run(arguments, tree, patience);
  }

  private void requireReport(Outcome outcome, String list) throws IOException {
    if (!REPORTED.contains(outcome.exitCode()) && outcome.wall().compareTo(patience) >= 0) {
      throw new IOException("Killed after " + patience.toSeconds() + " seconds.");
    }
    if (!REPORTED.contains(outcome.exitCode()) || outcome.output().isBlank()) {
      throw new IOException("No report. " + outcome.errors().strip());
    }
    if (!Json.hasList(outcome.output(), list)) {
      throw new IOException(
          "The report has no readable list of " + list + ". " + outcome.errors().strip());
    }
  }
}
