package dev.eoslint.differential.environments;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives the manifests that the cluster gets for one environment. */
interface Renderer {
  String render(Path repository) throws IOException, InterruptedException;

  /** Returns what one replica gets from the rendered manifests. */
  default Pod start(String rendered, String hostName) throws IOException {
    return new Kubelet(rendered).start(hostName);
  }

  static Renderer running(String... command) {
    return repository -> {
      Path errors = repository.resolveSibling("errors.txt");
      Process process =
          new ProcessBuilder(command)
              .directory(repository.toFile())
              .redirectError(errors.toFile())
              .start();
      try (InputStream output = process.getInputStream()) {
        String manifests = new String(output.readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
          throw new IOException(String.join(" ", command) + ": " + Files.readString(errors));
        }
        return manifests;
      }
    };
  }
}
