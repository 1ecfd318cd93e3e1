package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.kotlin.ClassFolders.ClassFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the classes of one run for the next, as long as their files stay the same. */
public final class KotlinCache {
  private Map<List<?>, Optional<KotlinClass>> earlier = Map.of();
  private Map<List<?>, Optional<KotlinClass>> current = new HashMap<>();

  void startRun() {
    earlier = current;
    current = new HashMap<>();
  }

  Optional<KotlinClass> get(List<ClassFile> files, List<Path> context) {
    return current.computeIfAbsent(
        List.of(files, context),
        key ->
            Optional.ofNullable(earlier.get(key))
                .orElseGet(() -> KotlinClass.read(files, context)));
  }
}
