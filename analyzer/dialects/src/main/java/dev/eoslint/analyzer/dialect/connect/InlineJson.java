package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the connectors that a script or a container's command posts to the REST API. */
@TextParser
final class InlineJson {

  private static final Pattern OBJECT_START = Pattern.compile("\\{\\s*+\"");
  private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|[{}]");

  /** An escaped dollar sign, or a variable between the quotes that interrupt the JSON. */
  private static final Pattern SHELL = Pattern.compile("\\\\\\$|'\"?\\$\\{?\\w++}?\"?'");

  private InlineJson() {}

  /**
   * Reads each JSON object of {@code script} that names a connector class, with the places that its
   * entries have in the script.
   *
   * @param most after how many objects to stop
   */
  static List<ConfigFile> in(SourceText script, int most) {
    List<ConfigFile> objects = new ArrayList<>();
    String content = script.withoutComments().content();
    Matcher start = OBJECT_START.matcher(content);
    int end = 0;
    while (objects.size() < most && start.find(end)) {
      end = endOfObject(content, start.start());
      String object = content.substring(start.start(), end);
      if (object.contains('"' + Connector.CLASS + '"')) {
        Site origin = script.site(start.start(), start.start());
        objects.add(
            ConfigReaders.json()
                .read(new SourceText(script.path(), withoutShellSyntax(object)))
                .mapSites(site -> moved(site, origin)));
      }
    }
    return objects;
  }

  private static Site moved(Site site, Site origin) {
    int lines = origin.startLine() - 1;
    int columns = origin.startColumn() - 1;
    return new Site(
        site.file(),
        site.startLine() + lines,
        site.startColumn() + (site.startLine() == 1 ? columns : 0),
        site.endLine() + lines,
        site.endColumn() + (site.endLine() == 1 ? columns : 0));
  }

  /** Replaces it with text of the same width, so that positions stay exact. */
  private static String withoutShellSyntax(String object) {
    return SHELL
        .matcher(object)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group().length() == 2
                    ? "_$"
                    : "${" + "_".repeat(found.group().length() - 3) + "}"));
  }

  private static int endOfObject(String content, int start) {
    Matcher token = TOKEN.matcher(content).region(start, content.length());
    int depth = 0;
    while (token.find()) {
      depth += token.group().equals("{") ? 1 : token.group().equals("}") ? -1 : 0;
      if (depth == 0) {
        return token.end();
      }
    }
    return content.length();
  }
}
