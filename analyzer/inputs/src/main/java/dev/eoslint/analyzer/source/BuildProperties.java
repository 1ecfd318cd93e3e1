package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.RunInput;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Properties that a build gets from outside its files. Most concern no analysis, and some change
 * with each build, so a result depends only on those that its run {@linkplain #get asks for}.
 *
 * @param values by name; that of a secret is emptied, so that no report can quote it
 */
public record BuildProperties(Map<String, String> values) implements Serializable {

  /** Creates an immutable copy without the values of secrets. */
  public BuildProperties {
    Map<String, String> harmless = new HashMap<>(values);
    harmless.replaceAll((name, value) -> SecretNames.isSecret(name) ? "" : value);
    values = Map.copyOf(harmless);
  }

  /** Returns a property, which becomes an input of the run even if it is not set. */
  public Optional<String> get(String name) {
    new RunInput(RunInput.Kind.BUILD_PROPERTY, Path.of(""), List.of(name)).announce();
    return Optional.ofNullable(values.get(name));
  }

  /** Returns whether a property is set to a value that was left out. */
  public boolean withholds(String name) {
    return SecretNames.isSecret(name) && get(name).isPresent();
  }

  /** Shows no value: the environment also has secrets under harmless names. */
  @Override
  public String toString() {
    return values.size() + " properties";
  }
}
