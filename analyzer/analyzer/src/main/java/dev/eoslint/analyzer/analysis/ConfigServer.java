package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.environment.VariableSearch;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a consumer's isolation level is taken to be the visible one, although the
 * application imports configuration that is not read.
 */
record ConfigServer(JavaProject project, VariableSearch configuration, FactCollector facts) {

  private static final Pattern KEY = Pattern.compile("(?i)isolation[._-]?level");

  /**
   * Returns whether each file that asks for committed records is seen to do so for some consumer,
   * so that none can hold the missing setting.
   */
  boolean isOnlyUnseenSource() {
    Set<String> seen =
        facts.consumers().stream()
            .flatMap(consumer -> consumer.settings("isolation.level"))
            .flatMap(setting ->
                Stream.concat(Stream.of(setting.site()), setting.value().origins().stream()))
            .map(Site::file)
            .collect(Collectors.toSet());
    return Stream.concat(
            Stream.of("read_committed", "READ_COMMITTED")
                .flatMap(word -> project.filesContaining(word).stream())
                .filter(file -> !file.test())
                .map(SourceFile::path),
            configuration.filesWith("isolation.level", KEY))
        .allMatch(seen::contains);
  }
}
