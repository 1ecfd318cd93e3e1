package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A simple command of a shell script, with the lines that backslashes join to it.
 *
 * @param words its words without quotes; variables stay as they are written
 * @param site from its first word to its last one
 */
public record ShellCommand(List<String> words, Site site) {

  private static final Pattern TOKEN =
      Pattern.compile("#.*+|\\\\\\R|(?<end>\\R|[;&|])|(?<word>[^\\s;&|\\\\]++)");

  /** Copies the words. */
  public ShellCommand {
    words = List.copyOf(words);
  }

  /**
   * Returns the commands of a script in order. Quotes do not hold words together, so that what is
   * given to {@code sh -c} or {@code ssh} is seen too.
   */
  public static List<ShellCommand> in(SourceText script) {
    List<ShellCommand> commands = new ArrayList<>();
    List<MatchResult> words = new ArrayList<>();
    Matcher token = TOKEN.matcher(script.content() + "\n\n");
    while (token.find()) {
      if (token.group("word") != null) {
        words.add(token.toMatchResult());
      } else if (token.group("end") != null && !words.isEmpty()) {
        commands.add(of(words, script));
        words.clear();
      }
    }
    return commands;
  }

  private static ShellCommand of(List<MatchResult> words, SourceText script) {
    return new ShellCommand(
        words.stream().map(word -> word.group().replace("\"", "").replace("'", "")).toList(),
        script.site(words.get(0).start(), words.get(words.size() - 1).end()));
  }
}
