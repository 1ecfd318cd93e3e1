package dev.eoslint.cli;

import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Option;

/**
 * How a command is called: what its command line is read by, and what its help is made of.
 *
 * @param name the word behind {@code eoslint}; empty for the program itself
 * @param synopsis what follows the name
 * @param paragraphs what it does; the first one can stand alone
 * @param sections its parameters, options and whatever else its help lists
 */
record Usage(String name, String synopsis, List<String> paragraphs, List<Section> sections) {

  private static final String NEGATABLE = "[no-]";

  static final Option HELP = new Option("h", "help", false, "Print this help.");

  /** A list in the help. */
  sealed interface Section {
    String heading();
  }

  /** Options that belong together. */
  record OptionSection(String heading, List<Option> options) implements Section {}

  /** Terms with their explanations. */
  record TermSection(String heading, List<Term> terms) implements Section {}

  /** One entry of a list. */
  record Term(String label, String explanation) {}

  /** Returns an option without a value. */
  static Option flag(String name, String description) {
    return new Option(null, name, false, description);
  }

  /** Returns a flag that {@code no-} before its name turns off. The help shows it in this form. */
  static Option negatable(String name, String description) {
    return flag(NEGATABLE + name, description);
  }

  /** Returns an option as users can type it: a negatable flag as on and off, any other as it is. */
  static List<Option> spellings(Option option) {
    String name = option.getLongOpt();
    return name.startsWith(NEGATABLE)
        ? List.of(flag(name.replace(NEGATABLE, ""), ""), flag(name.replace(NEGATABLE, "no-"), ""))
        : List.of(option);
  }

  /** Returns an option with one value, which the help calls {@code label}. */
  static Option option(String name, String label, String description) {
    return Option.builder().longOpt(name).hasArg().argName(label).desc(description).get();
  }

  /** Returns what users type to call it. */
  String call() {
    return ("eoslint " + name).strip();
  }

  List<Option> options() {
    List<Option> all = new ArrayList<>();
    for (Section section : sections) {
      if (section instanceof OptionSection listed) {
        listed.options().forEach(option -> all.addAll(spellings(option)));
      }
    }
    return all;
  }

  /** Returns the exception for a command line that does not fit; {@code sentences} say why. */
  UsageException refusal(String sentences) {
    return new UsageException(sentences + " See '" + call() + " --help'.");
  }
}
