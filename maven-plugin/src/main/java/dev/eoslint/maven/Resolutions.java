package dev.eoslint.maven;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.maven.project.MavenProject;

/**
 * Keeps what Maven has resolved for a module to the end of the build. Resolving again in {@code
 * check} would take time, and differ from {@code start} once a plugin has reduced a sibling's POM.
 *
 * @param shared the map of {@link Build#shared()}
 */
record Resolutions(Map<Object, Object> shared) {

  /** Returns the first answer of this name. It may hold only classes of the JDK. */
  @SuppressWarnings("unchecked")
  <T> T once(String name, MavenProject module, Function<MavenProject, T> resolution) {
    List<String> key = List.of("resolved", name, module.getId());
    Object known = shared.get(key);
    if (known == null) {
      known = resolution.apply(module);
      shared.put(key, known);
    }
    return (T) known;
  }
}
