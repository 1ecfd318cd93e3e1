package dev.eoslint.maven;

import dev.eoslint.reports.ReportFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Reads the parameter {@code formats} of any module from its effective POM. One JVM writes the
 * reports of all modules, and starts before Maven has configured their goals.
 *
 * @param plugin group and artifact of this plugin, joined by a colon
 * @param invocation the user's and the system's properties
 */
record ConfiguredFormats(String plugin, List<Properties> invocation) {

  static final String PROPERTY = "eoslint.formats";

  /** Returns whether a property or a configuration of the plugin names the format for a module. */
  boolean include(ReportFormat format, MavenProject module) {
    Stream<String> properties =
        Stream.concat(invocation.stream(), Stream.of(module.getProperties()))
            .flatMap(each -> Stream.ofNullable(each.getProperty(PROPERTY)));
    return Stream.concat(properties, configurationsIn(module).flatMap(ConfiguredFormats::valuesIn))
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(choice -> ReportFormat.of(choice.split("=", 2)[0].strip()))
        .anyMatch(Optional.of(format)::equals);
  }

  private Stream<ConfigurationContainer> configurationsIn(MavenProject module) {
    Stream<Plugin> managed =
        Stream.ofNullable(module.getPluginManagement()).flatMap(each -> each.getPlugins().stream());
    return Stream.concat(module.getBuildPlugins().stream(), managed)
        .filter(each -> each.getKey().equals(plugin))
        .flatMap(each -> Stream.concat(Stream.of(each), each.getExecutions().stream()));
  }

  /** Returns the items of the parameter, or its one text with commas. */
  private static Stream<String> valuesIn(ConfigurationContainer container) {
    Stream<String> text =
        container.getConfiguration() instanceof Xpp3Dom configuration
            ? Stream.ofNullable(configuration.getChild("formats"))
                .flatMap(formats -> Stream.ofNullable(formats.getValue()))
            : Stream.empty();
    return Stream.concat(text, ConfiguredList.of(container, "formats").stream());
  }
}
