package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.state.ConfigMap;
import java.util.Optional;

/**
 * Looks up the content of a properties file in the analyzed repository, by the path or resource
 * name under which code loads it.
 */
public interface ResourceFiles {
  /** What the name of a resource starts with. */
  String CLASS_PATH = "classpath:";

  /**
   * Returns the content of the property file that code in {@code fromFile} means by {@code name},
   * or what holds for all if it chooses among several. Returns nothing if no file can be meant.
   *
   * @param name a resource name or file path as the code writes it, with a star for each unknown
   *     part
   * @param fromFile path of the Java file relative to the root of the tree
   */
  Optional<ConfigMap> properties(String name, String fromFile);
}
