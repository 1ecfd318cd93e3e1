package dev.eoslint.analyzer.config;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file that an application gets in production, over those that it is packaged with.
 *
 * @param name what the application finds it under, such as {@code application.yml}
 * @param stage the environment that it is for, such as {@code eu}; empty if it is for all
 * @param content its entries, at the places where the repository has them
 */
public record AttachedFile(String name, Optional<String> stage, ConfigFile content) {
  /** Creates a file for all environments. */
  public AttachedFile(String name, ConfigFile content) {
    this(name, Optional.empty(), content);
  }

  /** Returns the files of the repository that hold its entries. */
  public Stream<String> sources() {
    return content.entries().map(entry -> entry.site().file()).distinct();
  }
}
