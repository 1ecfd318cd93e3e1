package dev.eoslint.reports;

import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.CoreTextContentNodeRenderer;
import org.commonmark.renderer.text.LineBreakRendering;
import org.commonmark.renderer.text.TextContentNodeRendererContext;
import org.commonmark.renderer.text.TextContentRenderer;
import org.commonmark.renderer.text.TextContentWriter;

/**
 * A rule page as plain text: headings are underlined, code is indented, links show their address.
 */
final class PlainPage extends CoreTextContentNodeRenderer {

  private static final TextContentRenderer RENDERER =
      TextContentRenderer.builder()
          .lineBreakRendering(LineBreakRendering.SEPARATE_BLOCKS)
          .nodeRendererFactory(PlainPage::new)
          .build();

  private final TextContentWriter text;

  private PlainPage(TextContentNodeRendererContext context) {
    super(context);
    text = context.getWriter();
  }

  /** Returns the text of {@code markdown}, with a final line feed. */
  static String of(String markdown) {
    return RENDERER.render(Parser.builder().build().parse(markdown)) + "\n";
  }

  @Override
  public void visit(Heading heading) {
    String title = contentOf(heading);
    text.write(title + "\n" + "-".repeat(DisplayWidth.of(title)));
    text.block();
  }

  /** Writes the file name that follows the language, and then the code. */
  @Override
  public void visit(FencedCodeBlock code) {
    String[] info = code.getInfo().split(" +", 2);
    text.write(info.length == 2 ? "  " + info[1] + ":\n" : "");
    text.write(code.getLiteral().stripTrailing().replaceAll("(?m)^(?=.)", "    "));
    text.block();
  }

  @Override
  public void visit(Code code) {
    text.write("'" + code.getLiteral() + "'");
  }

  @Override
  public void visit(Link link) {
    String label = contentOf(link);
    text.write(
        label.equals(link.getDestination()) ? label : label + " (" + link.getDestination() + ")");
  }

  private static String contentOf(Node parent) {
    StringBuilder content = new StringBuilder();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      RENDERER.render(child, content);
    }
    return content.toString();
  }
}
