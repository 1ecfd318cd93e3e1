package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.reports.cache.ResultCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DownloadMarkTest {

  @TempDir private Path repository;

  @Test
  void onlyReleasesThatAreThereSetTheMark() throws Exception {
    assertThat(isSetAfter(repository.resolve("missing-1.jar"))).isFalse();
    assertThat(isSetAfter(Files.createFile(repository.resolve("a-1-SNAPSHOT.jar")))).isFalse();
    assertThat(isSetAfter(Files.createFile(repository.resolve("a-1.jar")))).isTrue();
    assertThat(mark("other dependencies").isSet()).isFalse();
  }

  private boolean isSetAfter(Path jar) throws MojoExecutionException {
    mark("dependencies")
        .setIfComplete(
            List.of(
                new ResolvedModule(
                    repository,
                    List.of(),
                    List.of(),
                    repository.resolve("target"),
                    Map.of(),
                    Map.of(),
                    List.of(jar),
                    List.of(),
                    CompiledClasses.UNKNOWN)));
    return mark("dependencies").isSet();
  }

  private DownloadMark mark(String key) {
    return new DownloadMark(
        ResultCache.in(repository, List.of(repository.resolve("plugin.jar"))).run(key));
  }
}
