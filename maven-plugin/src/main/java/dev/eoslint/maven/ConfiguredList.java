package dev.eoslint.maven;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.model.ConfigurationContainer;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Reads a list from the configuration of another plugin. */
final class ConfiguredList {

  private ConfiguredList() {}

  /** Returns the items of a parameter; none if it is not set. */
  static List<String> of(ConfigurationContainer container, String parameter) {
    Xpp3Dom list =
        container.getConfiguration() instanceof Xpp3Dom configuration
            ? configuration.getChild(parameter)
            : null;
    return list == null
        ? List.of()
        : Stream.of(list.getChildren()).map(Xpp3Dom::getValue).filter(Objects::nonNull).toList();
  }
}
