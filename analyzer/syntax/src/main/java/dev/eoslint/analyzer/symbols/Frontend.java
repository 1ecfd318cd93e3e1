package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Turns the source files of a language into the tree of {@code ir}. It is thread-safe. The imports
 * of a file include those that it lacks for well-known types.
 */
public interface Frontend {
  /** Returns the tree of a file; always the same instance. */
  JavaFile parse(SourceFile file);

  /** Returns the expression in a string that starts at {@code site}, unless it is malformed. */
  Optional<Expression> expression(String code, Site site);

  /** Returns what a file declares, at a fraction of the cost of parsing it. */
  Declarations declarations(SourceFile file);

  /** Returns whether one of {@code names} is an identifier in the file and no type of the JDK. */
  boolean usesOneOf(SourceFile file, Set<String> names);

  /** The package, imports and types of a file. */
  record Declarations(String packageName, List<JavaFile.Import> imports, List<Header> types) {}

  /** The simple names of a type and of its direct supertypes. */
  record Header(String name, List<String> superTypes) {}
}
