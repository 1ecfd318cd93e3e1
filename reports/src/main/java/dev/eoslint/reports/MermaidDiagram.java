package dev.eoslint.reports;

import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.reports.Diagram.Edge;
import dev.eoslint.reports.Diagram.Kind;
import dev.eoslint.reports.Diagram.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A diagram as a Mermaid flowchart. */
final class MermaidDiagram {

  /**
   * Mermaid's defaults for {@code maxTextSize} and {@code maxEdges}; past them it draws nothing.
   */
  private static final int MAXIMAL_LENGTH = 50_000;

  private static final int MAXIMAL_EDGES = 500;

  private static final String WORD = "[\\p{L}\\p{N}]";

  /**
   * Mermaid reads HTML, Markdown, icons and formulas in a label, and a {@code direction} statement
   * anywhere in a line. So only a separator between two words stays as it is.
   */
  private static final Pattern SPECIAL =
      Pattern.compile(
          "(?i)(?<=direction) |(?<=www)\\.|(?!(?<=%1$s)[ ._/-]%1$s)[^\\p{L}\\p{N}]"
              .formatted(WORD));

  private static final Pattern NOT_IN_ID = Pattern.compile("[^A-Za-z0-9]+");

  private final Map<Node, String> ids = new HashMap<>();
  private final StringBuilder text = new StringBuilder("flowchart LR\n");

  private MermaidDiagram(Diagram diagram) {
    // Ids from names keep the diff of a committed map small.
    Set<String> taken = new HashSet<>();
    for (Node node : diagram.nodes()) {
      String name = NOT_IN_ID.matcher(node.title()).replaceAll("_");
      String stem = Wording.identifier(node.kind()) + "_" + name;
      String id = stem;
      for (int number = 2; !taken.add(id); number++) {
        id = stem + "_" + number;
      }
      ids.put(node, id);
    }
  }

  /** Returns the source of the flowchart; empty if it is too large for Mermaid. */
  static Optional<String> of(Diagram diagram) {
    MermaidDiagram chart = new MermaidDiagram(diagram);
    chart.text.append("  subgraph kafka[\"Inside Kafka\"]\n");
    List<Node> nodes = diagram.nodes();
    nodes.stream().filter(it -> it.kind() != Kind.EFFECT).forEach(it -> chart.add("    ", it));
    chart.text.append("  end\n");
    nodes.stream().filter(it -> it.kind() == Kind.EFFECT).forEach(it -> chart.add("  ", it));
    diagram.edges().forEach(chart::add);
    chart.text.append("  style kafka fill:none,stroke:#888,stroke-dasharray:6 4\n");
    nodes.stream()
        .filter(Node::ofPeer)
        .forEach(it ->
            chart.text.append("  style %s stroke-dasharray:3 3\n".formatted(chart.ids.get(it))));
    nodes.stream()
        .flatMap(it -> it.guarantee().stream())
        .distinct()
        .sorted()
        .forEach(chart::define);
    return chart.text.length() > MAXIMAL_LENGTH || diagram.edges().size() >= MAXIMAL_EDGES
        ? Optional.empty()
        : Optional.of(chart.text.toString());
  }

  private void add(String indent, Node node) {
    String label =
        escaped(node.title()) + (node.detail().isEmpty() ? "" : "<br>" + escaped(node.detail()));
    String shape =
        switch (node.kind()) {
          case TOPIC -> "([\"" + label + "\"])";
          case PIPELINE ->
              "[\""
                  + label
                  + "<br>"
                  + escaped(VerdictWords.label(node.guarantee().orElseThrow(), node.dropsRecords()))
                  + "\"]";
          case EFFECT -> "{{\"" + label + "\"}}";
        };
    String style = node.guarantee().map(it -> ":::" + className(it)).orElse("");
    text.append(indent).append(ids.get(node)).append(shape).append(style).append('\n');
  }

  private void add(Edge edge) {
    String arrow = edge.guarantee().map(guarantee -> arrow(edge, guarantee)).orElse("-->");
    text.append("  %s %s %s\n".formatted(ids.get(edge.from()), arrow, ids.get(edge.to())));
  }

  private static String arrow(Edge edge, Guarantee guarantee) {
    String line =
        edge.to().kind() == Kind.EFFECT
            ? "-.->"
            : guarantee == Guarantee.EXACTLY_ONCE ? "==>" : "-->";
    String mechanism = edge.mechanism().isEmpty() ? "" : "<br>" + escaped(edge.mechanism());
    return line
        + "|\""
        + escaped(VerdictWords.label(guarantee, edge.dropsRecords()))
        + mechanism
        + "\"|";
  }

  /** Only the outline has a color, so that the text is readable in any theme. */
  private void define(Guarantee guarantee) {
    String color =
        switch (guarantee) {
          case EXACTLY_ONCE -> "#2da44e";
          case EFFECTIVELY_ONCE -> "#218bff";
          case AT_LEAST_ONCE -> "#bf8700";
          case AT_MOST_ONCE -> "#a475f9";
          case NONE -> "#fa4549";
          case UNKNOWN -> "#8c959f";
        };
    text.append(
        "  classDef %s stroke:%s,stroke-width:3px\n".formatted(className(guarantee), color));
  }

  private static String className(Guarantee guarantee) {
    return guarantee.label().replace('-', '_');
  }

  private static String escaped(String text) {
    // An empty label is a syntax error.
    String line = text.isEmpty() ? " " : Printable.oneLine(text);
    return SPECIAL.matcher(line).replaceAll(match -> "#" + match.group().codePointAt(0) + ";");
  }
}
