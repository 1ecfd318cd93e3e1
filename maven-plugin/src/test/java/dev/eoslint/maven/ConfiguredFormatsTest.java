package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.reports.ReportFormat;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfiguredFormatsTest {

  private static final String PLUGINS =
      "<plugins><plugin><groupId>dev.eoslint</groupId><artifactId>%s</artifactId>%s</plugin></plugins>";
  private static final String PAGE = "<configuration><formats>html</formats></configuration>";

  private final Properties commandLine = new Properties();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<configuration><formats><format/><format>HTML=page.html</format></formats></configuration>",
        "<configuration><formats>json, html</formats></configuration>",
        "<executions><execution>" + PAGE + "</execution></executions>"
      })
  void findsTheFormatInADeclaredOrManagedPlugin(String content) throws Exception {
    String plugins = PLUGINS.formatted("plugin", content);

    assertThat(asksForPage("<build>" + plugins + "</build>")).isTrue();
    assertThat(asksForPage("<build><pluginManagement>" + plugins + "</pluginManagement></build>"))
        .isTrue();
  }

  @Test
  void findsTheFormatInAProperty() throws Exception {
    assertThat(asksForPage("<properties><eoslint.formats>html</eoslint.formats></properties>"))
        .isTrue();

    commandLine.setProperty("eoslint.formats", "github,html");
    assertThat(asksForPage("")).isTrue();
  }

  @Test
  void ignoresOtherFormatsAndPlugins() throws Exception {
    commandLine.setProperty("eoslint.formats", "json=html");

    assertThat(asksForPage("<build>" + PLUGINS.formatted("other", PAGE) + "</build>")).isFalse();
  }

  private boolean asksForPage(String pom) throws Exception {
    MavenProject module =
        new MavenProject(
            new MavenXpp3Reader().read(new StringReader("<project>" + pom + "</project>")));
    return new ConfiguredFormats("dev.eoslint:plugin", List.of(commandLine))
        .include(ReportFormat.HTML, module);
  }
}
