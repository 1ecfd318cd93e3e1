package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.NearestName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.MissingArgumentException;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.apache.commons.cli.UnrecognizedOptionException;

/** What a command line gives to its command. */
final class Arguments {

  private final Usage usage;
  private final List<String> words;
  private final CommandLine line;

  private Arguments(Usage usage, List<String> words, CommandLine line) {
    this.words = List.copyOf(words);
    this.usage = usage;
    this.line = line;
  }

  /**
   * Reads the words behind the name of a command.
   *
   * @throws UsageException when an option is unknown or lacks its value
   */
  static Arguments read(Usage usage, List<String> words) throws UsageException {
    Options options = new Options();
    usage.options().forEach(options::addOption);
    DefaultParser parser =
        DefaultParser.builder()
            .setAllowPartialMatching(false)
            .setStripLeadingAndTrailingQuotes(false)
            .get();
    try {
      return new Arguments(usage, words, parser.parse(options, words.toArray(String[]::new)));
    } catch (ParseException wrong) {
      throw usage.refusal(explanation(wrong, usage));
    }
  }

  private static String explanation(ParseException wrong, Usage usage) {
    if (wrong instanceof MissingArgumentException missing) {
      return "Missing required parameter for option '%s' (%s)."
          .formatted(written(missing.getOption()), missing.getOption().getArgName());
    } else if (wrong instanceof UnrecognizedOptionException unknown) {
      String option = unknown.getOption().split("=", 2)[0];
      List<String> known = usage.options().stream().map(Arguments::written).toList();
      return known.contains(option)
          ? "The option '%s' takes no value.".formatted(option)
          : "There is no option '%s'.%s".formatted(option, NearestName.question(option, known));
    }
    return wrong.getMessage() + ".";
  }

  private static String written(Option option) {
    return "--" + option.getLongOpt();
  }

  /** Returns the command line as it was typed, without the name of the command. */
  List<String> words() {
    return words;
  }

  boolean has(Option option) {
    return line.hasOption(option);
  }

  /**
   * Returns whether a negatable flag is on. The last mention wins, so a job can override a hook.
   */
  Optional<Boolean> truth(Option negatable) {
    List<Option> spellings = Usage.spellings(negatable);
    return Stream.of(line.getOptions())
        .filter(spellings::contains)
        .reduce((earlier, later) -> later)
        .map(spellings.getFirst()::equals);
  }

  /** Returns the values of an option that can be repeated, in order. */
  List<String> values(Option option) {
    return has(option) ? List.of(line.getOptionValues(option)) : List.of();
  }

  /**
   * Returns the value of an option.
   *
   * @throws UsageException when it is repeated
   */
  Optional<String> value(Option option) throws UsageException {
    if (values(option).size() > 1) {
      throw usage.refusal("The option '%s' can be given only once.".formatted(written(option)));
    }
    return Optional.ofNullable(line.getOptionValue(option));
  }

  /** Returns what is no option. */
  List<String> parameters() {
    return List.copyOf(line.getArgList());
  }

  /**
   * Makes sure that there is one parameter for each of {@code labels}.
   *
   * @throws UsageException when there are more or fewer
   */
  void requireParameters(String... labels) throws UsageException {
    List<String> given = parameters();
    if (given.size() < labels.length) {
      throw usage.refusal("Missing required parameter: '%s'.".formatted(labels[given.size()]));
    } else if (given.size() > labels.length) {
      throw usage.refusal("'%s' is one argument too many.".formatted(given.get(labels.length)));
    }
  }
}
