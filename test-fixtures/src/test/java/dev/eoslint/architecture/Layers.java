package dev.eoslint.architecture;

import java.util.List;

/** The modules of the analyzer, from the ground up. */
final class Layers {
  static final List<String> NAMES =
      List.of("model", "inputs", "syntax", "checker", "engine", "dialects", "pipeline", "analyzer");

  private Layers() {}
}
