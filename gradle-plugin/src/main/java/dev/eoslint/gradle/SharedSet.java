package dev.eoslint.gradle;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.gradle.api.Project;
import org.gradle.api.provider.Provider;
import org.gradle.api.services.BuildService;
import org.gradle.api.services.BuildServiceParameters;

/**
 * What the tasks of one build tell each other. They know it only as a {@link Supplier}: sibling
 * projects can load the plugin in different class loaders, and a cast to this class would fail.
 */
public abstract class SharedSet
    implements BuildService<BuildServiceParameters.None>, Supplier<Set<String>> {
  private final Set<String> values = ConcurrentHashMap.newKeySet();

  static Provider<SharedSet> named(String name, Project project) {
    return project
        .getGradle()
        .getSharedServices()
        .registerIfAbsent(name, SharedSet.class, service -> {});
  }

  static Set<String> valuesOf(Provider<? extends Supplier<Set<String>>> service) {
    return service.get().get();
  }

  @Override
  public Set<String> get() {
    return values;
  }
}
