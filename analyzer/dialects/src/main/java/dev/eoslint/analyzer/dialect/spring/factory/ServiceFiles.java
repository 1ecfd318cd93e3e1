package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Spring Boot settings in a file that is named after its service, as a configuration server keeps
 * them: {@code orders.yml} overrides the {@code application.yml} beside it, and {@code
 * orders-prod.yml} is its profile.
 */
record ServiceFiles(Map<SourceFile, ConfigFile> files) {

  private static final String SHARED = "application";

  /**
   * Returns the environment of each service that sets a transaction id prefix, by its main file.
   */
  Map<String, SpringEnvironment> transactional() {
    Map<String, SpringEnvironment> services = new TreeMap<>();
    List<String> paths =
        files.entrySet().stream()
            .filter(file -> isOfBoot(file.getValue()))
            .map(file -> file.getKey().path())
            .filter(path -> !SpringEnvironment.reads(path))
            .toList();
    for (String path : paths) {
      if (paths.stream().noneMatch(other -> path.startsWith(stem(other) + "-"))) {
        String shared = Folders.beforeName(path) + SHARED;
        // Files in the folder config override those beside it.
        List<ConfigFile> own = renamed(stem(path), "config/" + SHARED);
        if (BootSettings.hasManager(SpringEnvironment.of(own, Map.of()))) {
          services.put(
              path,
              SpringEnvironment.of(
                  Stream.concat(renamed(shared, SHARED).stream(), own.stream()).toList(),
                  Map.of()));
        }
      }
    }
    return services;
  }

  private static boolean isOfBoot(ConfigFile file) {
    return file.documents().stream()
        .anyMatch(document -> !document.under("spring.kafka").isEmpty());
  }

  /**
   * Returns a file and its profiles under a name that Boot reads. Their entries keep their places.
   */
  private List<ConfigFile> renamed(String stem, String name) {
    List<ConfigFile> renamed = new ArrayList<>();
    files.forEach((file, content) -> {
      if (stem(file.path()).equals(stem) || file.path().startsWith(stem + "-")) {
        renamed.add(content.renamed(name + file.path().substring(stem.length())));
      }
    });
    return renamed;
  }

  private static String stem(String path) {
    return path.replaceFirst("\\.\\w+$", "");
  }
}
