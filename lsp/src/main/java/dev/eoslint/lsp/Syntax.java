package dev.eoslint.lsp;

import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Tells half-typed text from text that can be analyzed. The notices of a run cannot: it parses a
 * file only if something leads there, and the broken part may be what did.
 */
final class Syntax {

  private Syntax() {}

  /** Returns empty also for a text that is too large to analyze, which the run reports itself. */
  static Optional<Notice> firstError(SourceText text) {
    return FileKind.of(text.path())
        .filter(kind -> text.content().length() <= SourceTree.MAXIMAL_SIZE)
        .flatMap(kind ->
            DeepStack.call(() -> notices(kind, text)).stream()
                .filter(notice -> notice.level() == Notice.Level.INCOMPLETE)
                .findFirst());
  }

  private static List<Notice> notices(FileKind kind, SourceText text) {
    return switch (kind) {
      case JAVA -> new JavaFileParser().parse(text).notices();
      case YAML -> ConfigReaders.yaml().read(text).notices();
      case JSON -> ConfigReaders.json().read(text).notices();
      case XML -> xmlNotices(text);
      case PROPERTIES,
          HOCON,
          MESSAGE_SCHEMA,
          DOTENV,
          SHELL,
          SQL,
          LUA,
          GRADLE,
          OTHER_JVM_SOURCE,
          OTHER_TEXT ->
          List.of();
    };
  }

  private static List<Notice> xmlNotices(SourceText text) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
    try {
      XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(text.content()));
      while (reader.hasNext()) {
        reader.next();
      }
      return List.of();
    } catch (XMLStreamException malformed) {
      int line =
          malformed.getLocation() == null
              ? 1
              : Math.max(1, malformed.getLocation().getLineNumber());
      return List.of(
          new Notice(
              Notice.Level.INCOMPLETE,
              new Site(text.path(), line, 1, line, 1),
              "The XML is not well-formed."));
    }
  }
}
