package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Set;

/** A configuration file that is the value of a YAML entry, as in a ConfigMap. */
public final class EmbeddedFile {
  private static final Set<String> DOCUMENT_MARKERS = Set.of("---", "#---", "!---");

  private EmbeddedFile() {}

  /** Returns whether {@code name} is that of a properties or YAML file. */
  public static boolean isNamed(String name) {
    return FileKind.PROPERTIES.isOf(name) || FileKind.YAML.isOf(name);
  }

  /** Reads the file {@code name} from an entry of {@code outer}. Its entries keep their lines. */
  public static ConfigFile read(String name, ConfigEntry entry, SourceText outer) {
    ConfigReader reader =
        FileKind.PROPERTIES.isOf(name) ? ConfigReaders.springProperties() : ConfigReaders.yaml();
    return entry.style() == ValueStyle.BLOCK
        ? reader.read(blockOf(entry, outer))
        : reader.read(new SourceText(outer.path(), entry.value())).mapSites(any -> entry.site());
  }

  /** Returns the lines of a block, after as many empty lines as come before it. */
  public static SourceText blockOf(ConfigEntry entry, SourceText outer) {
    Site key = entry.keySite();
    // The block of a list item can begin right below its indicator.
    int leastIndent = key.startColumn() - (key.equals(entry.valueSite()) ? 1 : 0);
    StringBuilder block = new StringBuilder("\n".repeat(key.startLine()));
    for (int number = key.startLine() + 1; number <= outer.lineCount(); number++) {
      String line = outer.line(number);
      String text = line.strip();
      // A template indents its output itself, so its actions can stand in any column.
      if (!text.isEmpty() && !text.startsWith("{{") && line.indexOf(text) < leastIndent) {
        break;
      }
      block.append(DOCUMENT_MARKERS.contains(text) ? text : line).append('\n');
    }
    return new SourceText(outer.path(), block.toString());
  }
}
