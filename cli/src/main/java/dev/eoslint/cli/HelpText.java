package dev.eoslint.cli;

import java.util.List;
import java.util.OptionalInt;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.help.TextHelpAppendable;

/** Lays the help of a command out. */
final class HelpText {

  private static final int WIDTH = 100;
  private static final String MARGIN = "  ";

  private final StringBuilder text = new StringBuilder();

  private final int width;

  private HelpText(int width) {
    this.width = width;
  }

  static String of(Usage usage, OptionalInt columns) {
    HelpText help = new HelpText(Math.min(columns.orElse(WIDTH), WIDTH));
    help.wrap("Usage: ", usage.call() + " " + usage.synopsis());
    usage.paragraphs().forEach(help::paragraph);
    usage.sections().forEach(help::section);
    return help.text.toString();
  }

  private void paragraph(String sentences) {
    text.append('\n');
    wrap("", sentences);
  }

  private void section(Usage.Section section) {
    paragraph(section.heading() + ":");
    List<Usage.Term> terms =
        section instanceof Usage.OptionSection listed
            ? listed.options().stream().map(HelpText::term).toList()
            : ((Usage.TermSection) section).terms();
    int widest = terms.stream().mapToInt(term -> term.label().length()).max().orElse(0);
    for (Usage.Term term : terms) {
      String filling = " ".repeat(widest - term.label().length());
      wrap(MARGIN + term.label() + filling + MARGIN, term.explanation());
    }
  }

  private static Usage.Term term(Option option) {
    String letter = option.getOpt() == null ? "    " : "-" + option.getOpt() + ", ";
    String value = option.hasArg() ? "=" + option.getArgName() : "";
    return new Usage.Term(letter + "--" + option.getLongOpt() + value, option.getDescription());
  }

  private void wrap(String head, String words) {
    String indent = head;
    for (String rest = words; !rest.isEmpty(); indent = " ".repeat(head.length())) {
      int end = TextHelpAppendable.indexOfWrap(rest, width - head.length(), 0);
      text.append(indent).append(rest, 0, end).append('\n');
      rest = rest.substring(end).strip();
    }
  }
}
