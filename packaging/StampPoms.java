import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/**
 * Writes the values of a release into the POM of the current folder and those of its modules. Each
 * POM gets its own copy, since Maven appends the module's name to an inherited URL.
 *
 * <p>{@code packaging/release} passes the values as lines of standard input, since Java would
 * decode arguments by the locale.
 */
record StampPoms(String version, String url, String name, String email, String epochSeconds) {

  public static void main(String[] args) throws Exception {
    List<String> lines = new String(System.in.readAllBytes(), UTF_8).lines().toList();
    new StampPoms(lines.get(0), lines.get(1), lines.get(2), lines.get(3), lines.get(4)).stampAll();
  }

  private void stampAll() throws Exception {
    Document parent = read(Path.of("pom.xml"));
    Node licenses = select(parent, "/project/licenses").get(0);
    licenses.getParentNode().removeChild(licenses);
    select(parent, "/project/properties/revision").get(0).setTextContent(version);
    select(parent, "//project.build.outputTimestamp").get(0).setTextContent(epochSeconds);
    write(stamp(parent, licenses), Path.of("pom.xml"));
    stampModules(parent, Path.of(""), licenses);
  }

  private void stampModules(Document parent, Path folder, Node licenses) throws Exception {
    for (Node name : select(parent, "//modules/module")) {
      Path module = folder.resolve(name.getTextContent());
      Document pom = read(module.resolve("pom.xml"));
      write(stamp(pom, licenses), module.resolve("pom.xml"));
      stampModules(pom, module, licenses);
    }
  }

  private Document stamp(Document pom, Node licenses) {
    Node project = pom.getDocumentElement();
    append(project, "url").setTextContent(url);
    project.appendChild(pom.importNode(licenses, true));
    Node developer = append(append(project, "developers"), "developer");
    append(developer, "name").setTextContent(name);
    append(developer, "email").setTextContent(email);
    Node scm = append(project, "scm");
    append(scm, "connection").setTextContent("scm:git:" + url);
    append(scm, "developerConnection").setTextContent("scm:git:" + url);
    append(scm, "url").setTextContent(url);
    return pom;
  }

  private static Node append(Node parent, String element) {
    return parent.appendChild(parent.getOwnerDocument().createElement(element));
  }

  private static XPathNodes select(Document pom, String path) throws XPathExpressionException {
    return XPathFactory.newInstance().newXPath().evaluateExpression(path, pom, XPathNodes.class);
  }

  private static Document read(Path file) throws Exception {
    return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
  }

  private static void write(Document pom, Path file) throws Exception {
    pom.normalize();
    // The transformer would add its indentation to the existing one.
    for (Node blank : select(pom, "//text()[normalize-space() = '']")) {
      blank.getParentNode().removeChild(blank);
    }
    Transformer transformer = TransformerFactory.newInstance().newTransformer();
    transformer.setOutputProperty(OutputKeys.INDENT, "yes");
    transformer.transform(new DOMSource(pom), new StreamResult(file.toFile()));
  }
}
