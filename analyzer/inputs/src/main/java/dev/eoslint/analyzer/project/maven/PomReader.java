package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.project.model.BuildFileException;
import dev.eoslint.analyzer.project.model.BuildSources;
import java.io.IOException;
import java.io.StringReader;
import org.apache.maven.model.Model;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/**
 * Parses a POM with Maven's own reader, which knows HTML entities and loads no external ones.
 *
 * <p>Inside the plugin these classes come from the running Maven. Of plexus-utils, it exports
 * little more than {@code Xpp3Dom} and {@code XmlPullParserException}, so this package uses only
 * those.
 */
final class PomReader {
  private PomReader() {}

  /** Parses a POM, or throws {@link BuildFileException}. */
  static Model read(String content) {
    checkStructure(content);
    Model model;
    try {
      model = new MavenXpp3Reader().read(new StringReader(content), false);
    } catch (XmlPullParserException malformed) {
      throw new BuildFileException("it is not a well-formed POM", malformed.getLineNumber());
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
      // The parser reports truncated input and some broken references in these ways.
      throw new BuildFileException("it is not a well-formed POM");
    }
    if (model.getArtifactId() == null) {
      throw new BuildFileException("it has no artifactId");
    }
    return model;
  }

  /** Maven's lenient reader accepts any root element and any depth. */
  private static void checkStructure(String xml) {
    int depth = 0;
    int start = xml.indexOf('<');
    while (start >= 0) {
      int end = xml.indexOf(terminator(xml, start), start);
      if (end < 0) {
        return;
      }
      char first = xml.charAt(start + 1);
      if (first == '/') {
        depth--;
      } else if (first != '!' && first != '?' && xml.charAt(end - 1) != '/') {
        if (depth == 0 && !xml.startsWith("<project", start)) {
          throw new BuildFileException("its root element is not 'project'");
        }
        if (++depth > BuildSources.MAX_DEPTH) {
          throw new BuildFileException(
              "elements are nested more than " + BuildSources.MAX_DEPTH + " deep");
        }
      }
      start = xml.indexOf('<', end);
    }
  }

  private static String terminator(String xml, int start) {
    if (xml.startsWith("<!--", start)) {
      return "-->";
    }
    return xml.startsWith("<![CDATA[", start) ? "]]>" : ">";
  }
}
