package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.hocon.HoconSettings;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A {@code Config} as the layers that {@code withFallback} has stacked, the first one winning. A
 * substitution gets its value from the merged layers, so files are not resolved as they are parsed.
 */
public record HoconLayers(List<Layer> layers) {
  /** Files, with what they hold if code has resolved them already. */
  public record Layer(List<SourceFile> files, Optional<HoconSettings> resolved) {}

  /** Returns settings that hold no substitution. */
  public static HoconLayers of(HoconSettings settings) {
    return settings.equals(HoconSettings.EMPTY)
        ? new HoconLayers(List.of())
        : resolved(List.of(), settings);
  }

  static HoconLayers resolved(List<SourceFile> files, HoconSettings settings) {
    return new HoconLayers(List.of(new Layer(files, Optional.of(settings))));
  }

  static HoconLayers parsed(List<SourceFile> files) {
    return new HoconLayers(
        files.isEmpty() ? List.of() : List.of(new Layer(files, Optional.empty())));
  }

  public HoconLayers withFallback(HoconLayers fallback) {
    return new HoconLayers(
        Stream.concat(layers.stream(), fallback.layers.stream()).distinct().toList());
  }

  List<SourceFile> files() {
    return layers.stream().flatMap(layer -> layer.files().stream()).distinct().toList();
  }

  /** Unresolved layers that follow each other are read together, under all files above them. */
  HoconSettings merge(Function<List<SourceFile>, HoconSettings> read) {
    HoconSettings merged = HoconSettings.EMPTY;
    for (int end = 1; end <= layers.size(); end++) {
      Optional<HoconSettings> resolved = layers.get(end - 1).resolved();
      if (resolved.isPresent()) {
        merged = merged.withFallback(resolved.get());
      } else if (end == layers.size() || layers.get(end).resolved().isPresent()) {
        merged = merged.withFallback(read.apply(new HoconLayers(layers.subList(0, end)).files()));
      }
    }
    return merged;
  }
}
