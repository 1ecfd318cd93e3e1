package dev.eoslint.reports;

import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.reports.Diagram.Edge;
import dev.eoslint.reports.Diagram.Kind;
import dev.eoslint.reports.Diagram.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.elk.alg.layered.options.CenterEdgeLabelPlacementStrategy;
import org.eclipse.elk.alg.layered.options.FixedAlignment;
import org.eclipse.elk.alg.layered.options.LayerConstraint;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.core.RecursiveGraphLayoutEngine;
import org.eclipse.elk.core.math.ElkPadding;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.util.NullElkProgressMonitor;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkEdgeSection;
import org.eclipse.elk.graph.ElkLabel;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.ElkShape;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/**
 * Where the parts of a diagram are, in CSS pixels, by ELK's layered algorithm. The external systems
 * form the last layer, so that one straight line is the boundary of Kafka.
 *
 * @param downward whether records flow from top to bottom instead of from left to right
 * @param boxes in the order of the diagram's nodes
 * @param arrows in the order of the diagram's edges
 */
record DiagramLayout(boolean downward, Box bounds, List<Box> boxes, List<Arrow> arrows) {

  /** What is still easy to read when it is fitted to a common screen. */
  private static final int COMFORTABLE_WIDTH = 1600;

  // No font is known here. These fit the page's styles, and the page shortens what is wider.
  private static final double TITLE_CELL = 7.9;
  private static final double DETAIL_CELL = 6.3;
  private static final int MAXIMAL_WIDTH = 720;
  private static final int TEXT_MARGINS = 30;
  private static final int BADGE_HEIGHT = 20;

  private static final int BOUNDARY_ROOM = 48;

  record Point(long x, long y) {}

  record Box(long x, long y, long width, long height) {}

  record Arrow(List<Point> points, Optional<Box> label) {}

  static DiagramLayout of(Diagram diagram, BoxLabels labels) {
    DiagramLayout rightward = of(diagram, labels, Direction.RIGHT);
    if (rightward.bounds.width <= COMFORTABLE_WIDTH) {
      return rightward;
    }
    DiagramLayout downward = of(diagram, labels, Direction.DOWN);
    return downward.bounds.width < rightward.bounds.width ? downward : rightward;
  }

  private static DiagramLayout of(Diagram diagram, BoxLabels labels, Direction direction) {
    ElkNode graph = graph(direction);
    Map<Node, ElkNode> nodes = new LinkedHashMap<>();
    diagram.nodes().forEach(node -> nodes.put(node, add(node, labels.of(node), graph)));
    List<ElkEdge> edges = diagram.edges().stream().map(edge -> add(edge, nodes)).toList();
    // An unused port would push the other one off center.
    graph
        .getChildren()
        .forEach(node ->
            node.getPorts()
                .removeIf(port ->
                    port.getIncomingEdges().isEmpty() && port.getOutgoingEdges().isEmpty()));
    new RecursiveGraphLayoutEngine().layout(graph, new NullElkProgressMonitor());
    makeRoomForBoundary(graph, direction == Direction.DOWN);
    return new DiagramLayout(
        direction == Direction.DOWN,
        box(graph),
        nodes.values().stream().map(DiagramLayout::box).toList(),
        edges.stream().map(DiagramLayout::arrow).toList());
  }

  private static ElkNode graph(Direction direction) {
    ElkNode graph = ElkGraphUtil.createGraph();
    graph.setProperty(LayeredOptions.DIRECTION, direction);
    graph.setProperty(LayeredOptions.PADDING, new ElkPadding(46, 28, 28, 28));
    graph.setProperty(LayeredOptions.SEPARATE_CONNECTED_COMPONENTS, false);
    graph.setProperty(LayeredOptions.SPACING_NODE_NODE, 30.0);
    graph.setProperty(LayeredOptions.SPACING_EDGE_NODE, 22.0);
    graph.setProperty(LayeredOptions.SPACING_NODE_NODE_BETWEEN_LAYERS, 26.0);
    graph.setProperty(LayeredOptions.SPACING_EDGE_NODE_BETWEEN_LAYERS, 16.0);
    graph.setProperty(LayeredOptions.NODE_PLACEMENT_BK_FIXED_ALIGNMENT, FixedAlignment.BALANCED);
    graph.setProperty(
        LayeredOptions.EDGE_LABELS_CENTER_LABEL_PLACEMENT_STRATEGY,
        CenterEdgeLabelPlacementStrategy.TAIL_LAYER);
    return graph;
  }

  private static ElkNode add(Node node, BoxLabels.Label label, ElkNode graph) {
    ElkNode box = ElkGraphUtil.createNode(graph);
    double text =
        Math.max(
            DisplayWidth.of(label.title()) * TITLE_CELL,
            Math.max(DisplayWidth.of(label.detail()), DisplayWidth.of(label.place()))
                * DETAIL_CELL);
    double note = node.mechanism().isEmpty() ? 0 : (node.mechanism().length() + 1) * DETAIL_CELL;
    double badge = node.guarantee().map(DiagramLayout::badgeWidth).orElse(0.0) + note;
    int height = node.guarantee().isPresent() ? 91 : node.detail().isEmpty() ? 32 : 46;
    box.setDimensions(
        Math.min(Math.ceil(Math.max(text, badge)) + TEXT_MARGINS, MAXIMAL_WIDTH), height);
    if (node.kind() == Kind.EFFECT) {
      box.setProperty(LayeredOptions.LAYERING_LAYER_CONSTRAINT, LayerConstraint.LAST_SEPARATE);
    }
    if (node.kind() == Kind.TOPIC) {
      // One port for all writers and one for all readers bundle the edges of a busy topic.
      ElkGraphUtil.createPort(box);
      ElkGraphUtil.createPort(box);
    }
    return box;
  }

  private static ElkEdge add(Edge edge, Map<Node, ElkNode> nodes) {
    ElkNode from = Objects.requireNonNull(nodes.get(edge.from()));
    ElkNode to = Objects.requireNonNull(nodes.get(edge.to()));
    ElkEdge arrow =
        ElkGraphUtil.createSimpleEdge(
            edge.from().kind() == Kind.TOPIC ? from.getPorts().get(0) : from,
            edge.to().kind() == Kind.TOPIC ? to.getPorts().get(1) : to);
    // The box of an effect shows its verdict itself.
    if (edge.to().kind() == Kind.TOPIC) {
      Guarantee guarantee = edge.guarantee().orElseThrow();
      ElkLabel label = ElkGraphUtil.createLabel(VerdictWords.name(guarantee), arrow);
      label.setDimensions(badgeWidth(guarantee), BADGE_HEIGHT);
      label.setProperty(LayeredOptions.EDGE_LABELS_INLINE, true);
    }
    return arrow;
  }

  private static void makeRoomForBoundary(ElkNode graph, boolean downward) {
    List<ElkNode> outside =
        graph.getChildren().stream()
            .filter(node -> node.hasProperty(LayeredOptions.LAYERING_LAYER_CONSTRAINT))
            .toList();
    if (outside.isEmpty()) {
      return;
    }
    int right = downward ? 0 : BOUNDARY_ROOM;
    int down = downward ? BOUNDARY_ROOM : 0;
    graph.setDimensions(graph.getWidth() + right, graph.getHeight() + down);
    for (ElkNode node : outside) {
      node.setLocation(node.getX() + right, node.getY() + down);
      ElkEdgeSection line = node.getIncomingEdges().get(0).getSections().get(0);
      line.setEndLocation(line.getEndX() + right, line.getEndY() + down);
    }
  }

  private static double badgeWidth(Guarantee guarantee) {
    return Math.ceil(VerdictWords.name(guarantee).length() * DETAIL_CELL) + 20;
  }

  private static Box box(ElkShape shape) {
    return new Box(
        Math.round(shape.getX()),
        Math.round(shape.getY()),
        Math.round(shape.getWidth()),
        Math.round(shape.getHeight()));
  }

  private static Arrow arrow(ElkEdge edge) {
    ElkEdgeSection line = edge.getSections().get(0);
    List<Point> points = new ArrayList<>();
    points.add(point(line.getStartX(), line.getStartY()));
    line.getBendPoints().forEach(bend -> points.add(point(bend.getX(), bend.getY())));
    points.add(point(line.getEndX(), line.getEndY()));
    return new Arrow(
        List.copyOf(points), edge.getLabels().stream().findFirst().map(DiagramLayout::box));
  }

  private static Point point(double x, double y) {
    return new Point(Math.round(x), Math.round(y));
  }
}
