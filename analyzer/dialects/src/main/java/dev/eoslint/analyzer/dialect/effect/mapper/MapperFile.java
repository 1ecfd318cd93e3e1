package dev.eoslint.analyzer.dialect.effect.mapper;

import dev.eoslint.analyzer.dialect.effect.mapper.SqlPart.Element;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * A file with statements.
 *
 * @param namespace the qualified name of the interface whose methods execute them
 * @param statements by the name of the method
 */
@TextParser
record MapperFile(String namespace, Map<String, MappedStatement> statements) {

  private static final int MAX_LENGTH = 1 << 20;
  private static final int MAX_DEPTH = 50;
  private static final Set<String> STATEMENTS = Set.of("insert", "update", "delete", "select");

  /**
   * Reads a file; returns nothing when the text is no mapper.
   *
   * @throws MapperLimitException if it is too large or nested too deeply
   */
  static Optional<MapperFile> parse(String content) {
    if (content.length() > MAX_LENGTH) {
      throw new MapperLimitException("is larger than " + (MAX_LENGTH >> 20) + " MiB");
    }
    try {
      XMLStreamReader reader = factory().createXMLStreamReader(new StringReader(content));
      while (reader.hasNext()) {
        if (reader.next() == XMLStreamConstants.START_ELEMENT) {
          return mapper(element(reader, 1));
        }
      }
    } catch (XMLStreamException notXml) {
      return Optional.empty();
    }
    return Optional.empty();
  }

  /** A factory that reads nothing but the text it is given. */
  private static XMLInputFactory factory() {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory;
  }

  /** Reads the element that {@code reader} has just entered. */
  private static Element element(XMLStreamReader reader, int depth) throws XMLStreamException {
    if (depth > MAX_DEPTH) {
      throw new MapperLimitException("is nested more than " + MAX_DEPTH + " deep");
    }
    String name = reader.getLocalName();
    Map<String, String> attributes = new HashMap<>();
    for (int index = 0; index < reader.getAttributeCount(); index++) {
      attributes.put(reader.getAttributeLocalName(index), reader.getAttributeValue(index));
    }
    List<SqlPart> children = new ArrayList<>();
    int event = reader.next();
    while (event != XMLStreamConstants.END_ELEMENT) {
      if (event == XMLStreamConstants.START_ELEMENT) {
        children.add(element(reader, depth + 1));
      } else if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
        children.add(new SqlPart.Text(reader.getText()));
      }
      event = reader.next();
    }
    return new Element(name, attributes, children);
  }

  private static Optional<MapperFile> mapper(Element root) {
    Optional<String> namespace = root.attribute("namespace");
    if (!root.name().equals("mapper") || namespace.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Element> byId = new HashMap<>();
    elements(root).stream()
        .filter(element -> element.name().equals("sql"))
        .forEach(element -> element.attribute("id").ifPresent(id -> byId.put(id, element)));
    Fragments fragments = new Fragments(byId);
    Map<String, MappedStatement> statements = new HashMap<>();
    for (Element element : elements(root)) {
      Optional<String> id = element.attribute("id");
      if (STATEMENTS.contains(element.name()) && id.isPresent()) {
        statements.merge(id.get(), statement(element, fragments), MapperFile::either);
      }
    }
    return Optional.of(new MapperFile(namespace.get(), statements));
  }

  private static List<Element> elements(Element parent) {
    return parent.children().stream()
        .filter(Element.class::isInstance)
        .map(Element.class::cast)
        .toList();
  }

  private static MappedStatement statement(Element element, Fragments fragments) {
    String full = element.inner(true, fragments, SqlPart.DEEPEST);
    boolean generatesKey =
        element
                .attribute("useGeneratedKeys")
                .map("true"::equals)
                .orElseGet(() -> omitsKeyProperty(element, full))
            || elements(element).stream().anyMatch(child -> child.name().equals("selectKey"));
    return new MappedStatement(
        List.of(full, element.inner(false, fragments, SqlPart.DEEPEST)), generatesKey);
  }

  /** {@code useGeneratedKeys} can be set globally, leaving only {@code keyProperty} here. */
  private static boolean omitsKeyProperty(Element element, String sql) {
    return element
        .attribute("keyProperty")
        .filter(key -> key.matches("\\w+"))
        .filter(key -> !Pattern.compile("\\b" + Pattern.quote(key) + "\\b").matcher(sql).find())
        .isPresent();
  }

  /** A statement may stand there once for each database that the application knows. */
  static MappedStatement either(MappedStatement first, MappedStatement second) {
    List<String> texts = new ArrayList<>(first.texts());
    texts.addAll(second.texts());
    return new MappedStatement(texts, first.generatesKey() && second.generatesKey());
  }
}
