package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.model.Site;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Writes places as SARIF {@code location} objects. */
final class SarifLocations {

  /** The name of the folder that all URIs are relative to. */
  static final String ROOT = "SRCROOT";

  /** Stands in for {@link #ROOT} in a place in a jar, which no viewer finds in the repository. */
  private static final String LIBRARIES = "LIBRARIES";

  /** The most characters of context, which keeps files in which a line is a book out. */
  private static final int LONGEST_CONTEXT = 600;

  private final JsonGenerator json;
  private final String prefix;

  /**
   * Creates a writer.
   *
   * @param prefix what stands before the paths of sites: empty, or a path that ends in a slash
   */
  SarifLocations(JsonGenerator json, String prefix) {
    this.json = json;
    this.prefix = prefix;
  }

  /** Writes a place of which nothing is to be said. */
  void write(Site site) throws IOException {
    write(site, Optional.empty());
  }

  /**
   * Writes a place with the lines around it.
   *
   * @param text the lines to show, if any
   */
  void write(Site site, Optional<Excerpt> text) throws IOException {
    json.writeStartObject();
    writePhysicalLocation(site, text);
    json.writeEndObject();
  }

  /** Writes a place with a text that tells what is there. */
  void write(Site site, String label) throws IOException {
    json.writeStartObject();
    writePhysicalLocation(site, Optional.empty());
    SarifMessage.write(json, label);
    json.writeEndObject();
  }

  /** Writes a place that the text of a message links to by {@code id}. */
  void write(int id, Site site, String label) throws IOException {
    json.writeStartObject();
    json.writeNumberField("id", id);
    writePhysicalLocation(site, Optional.empty());
    SarifMessage.write(json, label);
    json.writeEndObject();
  }

  /** Writes the edits of one file as an {@code artifactChange}. */
  void writeChange(String file, List<TextEdit> edits) throws IOException {
    json.writeStartObject();
    writeArtifact(file);
    json.writeArrayFieldStart("replacements");
    for (TextEdit edit : edits) {
      json.writeStartObject();
      writeRegion("deletedRegion", edit.site());
      json.writeObjectFieldStart("insertedContent");
      json.writeStringField("text", edit.replacement());
      json.writeEndObject();
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private void writePhysicalLocation(Site site, Optional<Excerpt> text) throws IOException {
    json.writeObjectFieldStart("physicalLocation");
    writeArtifact(site.file());
    writeRegion("region", site);
    if (text.isPresent()) {
      writeContext(site, text.get());
    }
    json.writeEndObject();
  }

  private void writeArtifact(String file) throws IOException {
    json.writeObjectFieldStart("artifactLocation");
    json.writeStringField("uri", RelativeUri.of(prefix + file));
    json.writeStringField("uriBaseId", JarPlaces.contains(Site.startOf(file)) ? LIBRARIES : ROOT);
    json.writeEndObject();
  }

  private void writeRegion(String field, Site site) throws IOException {
    json.writeObjectFieldStart(field);
    json.writeNumberField("startLine", site.startLine());
    json.writeNumberField("startColumn", site.startColumn());
    json.writeNumberField("endLine", site.endLine());
    json.writeNumberField("endColumn", site.endColumn());
    json.writeEndObject();
  }

  private void writeContext(Site site, Excerpt text) throws IOException {
    int first = text.firstLine();
    int last = text.lastLine();
    String lines = String.join("\n", text.lines());
    // The standard wants the context to be a proper superset of the region.
    boolean larger = first < site.startLine() || last > site.endLine() || site.startColumn() > 1;
    if (last < site.endLine() || !larger || lines.length() > LONGEST_CONTEXT) {
      return;
    }
    json.writeObjectFieldStart("contextRegion");
    json.writeNumberField("startLine", first);
    json.writeNumberField("endLine", last);
    json.writeObjectFieldStart("snippet");
    json.writeStringField("text", lines);
    json.writeEndObject();
    json.writeEndObject();
  }
}
