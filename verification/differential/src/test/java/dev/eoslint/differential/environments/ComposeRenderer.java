package dev.eoslint.differential.environments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets the real Compose merge its files, and starts a container of the one service.
 *
 * @param options those that name the files
 */
record ComposeRenderer(String options) implements Renderer {

  @Override
  public String render(Path repository) throws IOException, InterruptedException {
    return Renderer.running(("docker-compose " + options + " config --format json").split(" "))
        .render(repository);
  }

  @Override
  public Pod start(String rendered, String hostName) throws IOException {
    JsonNode service = new ObjectMapper().readTree(rendered).path("services").elements().next();
    Map<String, String> variables = new TreeMap<>(Map.of("HOSTNAME", hostName));
    service.path("environment").forEachEntry((name, value) -> variables.put(name, text(value)));
    return new Pod(
        variables,
        service.path("command").valueStream().map(ComposeRenderer::text).toList(),
        Map.of());
  }

  /** Returns a value as the container gets it. Compose prints each dollar sign twice. */
  private static String text(JsonNode value) {
    return value.asText().replace("$$", "$");
  }
}
