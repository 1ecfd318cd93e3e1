package dev.eoslint.differential.environments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A generated repository, with a renderer for each of its environments. */
record Service(
    long seed,
    String features,
    String workingFolder,
    Map<String, String> files,
    Map<String, Renderer> renderers) {
  static final List<String> COMPARED = List.of("staging", "prod");

  void writeTo(Path folder) throws IOException {
    Documents.write(folder, files);
    // Makes it the root of a run, also inside our own checkout.
    Files.createDirectories(folder.resolve(".git"));
  }
}
