package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.JavaFile;
import java.util.Optional;

/**
 * What the build knows of the types that are not among the sources. Their declarations answer
 * questions, and their code never runs, so no finding can stand in one.
 */
public interface Outlines {
  /** Those of a project of which only the sources are known. */
  Outlines NONE = (origin, qualifiedName) -> Optional.empty();

  /** Where a declaration comes from. */
  enum Origin {
    /** A schema of messages in the tree, or a file that a generator has written. */
    GENERATED,
    /** A class file in any jar of the class path. */
    JAR
  }

  /** Returns a file that has the type at its top level. */
  Optional<JavaFile> declaring(Origin origin, String qualifiedName);
}
