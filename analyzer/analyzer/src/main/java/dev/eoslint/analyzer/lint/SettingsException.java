package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.stream.Collectors;

/** A settings file says something that eoslint does not understand. Nothing was analysed. */
@Api
public final class SettingsException extends Exception {

  private static final long serialVersionUID = 1L;

  private final List<Notice> problems;

  /** The message has a line for each problem: {@code file:line:column: message}. */
  SettingsException(List<Notice> problems) {
    super(
        problems.stream()
            .map(problem -> problem.site() + ": " + problem.message())
            .collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** Reports a problem of the file as a whole. */
  SettingsException(String file, String message) {
    super(file + ": " + message);
    this.problems = List.of(new Notice(Notice.Level.INCOMPLETE, Site.startOf(file), message));
  }

  /** Returns what is wrong, and where. */
  @Api
  public List<Notice> problems() {
    return problems;
  }
}
