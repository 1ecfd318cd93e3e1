package dev.eoslint.reports;

import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** An element of an XML report, with either text or child elements. */
final class XmlElement {

  /** What XML 1.0 cannot hold and {@link Printable} lets through. */
  private static final Pattern ILLEGAL = Pattern.compile("[\\p{Cs}\\x{FFFE}\\x{FFFF}]");

  private final String name;
  private final Map<String, String> attributes = new LinkedHashMap<>();
  private final List<XmlElement> children = new ArrayList<>();
  private String text = "";

  XmlElement(String name) {
    this.name = name;
  }

  /** Appends a child and returns it. */
  XmlElement addChild(String childName) {
    XmlElement child = new XmlElement(childName);
    children.add(child);
    return child;
  }

  XmlElement attribute(String key, String value) {
    attributes.put(key, legal(Printable.oneLine(value)));
    return this;
  }

  XmlElement attribute(String key, long value) {
    return attribute(key, Long.toString(value));
  }

  void setText(String lines) {
    text = legal(Printable.lines(lines));
  }

  /** Writes a UTF-8 document with this element as its root. */
  void writeDocument(OutputStream out) throws IOException {
    StringWriter document = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(document);
      xml.writeStartDocument("UTF-8", "1.0");
      write(xml, "\n");
      xml.writeCharacters("\n");
      xml.close();
    } catch (XMLStreamException failure) {
      throw new IOException(failure);
    }
    out.write(document.toString().getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private void write(XMLStreamWriter xml, String lineStart) throws XMLStreamException {
    xml.writeCharacters(lineStart);
    xml.writeStartElement(name);
    for (Map.Entry<String, String> attribute : attributes.entrySet()) {
      xml.writeAttribute(attribute.getKey(), attribute.getValue());
    }
    for (XmlElement child : children) {
      child.write(xml, lineStart + "  ");
    }
    xml.writeCharacters(children.isEmpty() ? text : lineStart);
    xml.writeEndElement();
  }

  private static String legal(String printable) {
    return ILLEGAL.matcher(printable).replaceAll("\uFFFD");
  }
}
