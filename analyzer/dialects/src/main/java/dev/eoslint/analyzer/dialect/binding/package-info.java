/** Settings that Jackson, SnakeYAML, Gson or Dropwizard bind from a YAML or JSON file. */
@NullMarked
package dev.eoslint.analyzer.dialect.binding;

import org.jspecify.annotations.NullMarked;
