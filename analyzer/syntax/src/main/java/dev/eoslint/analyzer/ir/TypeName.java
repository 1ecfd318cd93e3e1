package dev.eoslint.analyzer.ir;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * A type as the source writes it.
 *
 * @param site where it stands
 * @param name simple or qualified name without type arguments; {@code var} and primitive names too
 * @param arguments type arguments; wildcards are given by their bound
 * @param arrayDepth number of array dimensions
 * @param wildcard whether it is the bound of a wildcard
 */
public record TypeName(
    Site site, String name, List<TypeName> arguments, int arrayDepth, boolean wildcard) {

  /** Copies the arguments. */
  public TypeName {
    arguments = List.copyOf(arguments);
  }

  /** Creates a type that is not a wildcard. */
  public TypeName(Site site, String name, List<TypeName> arguments, int arrayDepth) {
    this(site, name, arguments, arrayDepth, false);
  }

  /** Returns the wildcard that has this type as its bound. */
  public TypeName asWildcard() {
    return new TypeName(site, name, arguments, arrayDepth, true);
  }

  /** Returns the last part of the name. */
  public String simpleName() {
    return Words.afterLastDot(name);
  }

  /** Returns whether the type is inferred from an initialiser. */
  public boolean isInferred() {
    return name.equals("var");
  }
}
