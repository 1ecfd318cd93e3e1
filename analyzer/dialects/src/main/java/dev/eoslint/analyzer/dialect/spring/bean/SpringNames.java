package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.knowledge.library.ApiTables;
import java.util.Set;

/**
 * The types of Spring that code imports on demand and that analysis can meet. A name that several
 * packages are searched for must be found in the right one, so that packages alone do not do.
 */
public final class SpringNames {

  private static final Set<String> TYPES = ApiTables.types("spring-types");

  private SpringNames() {}

  /** Returns whether {@code qualifiedName} is one of the types. */
  public static boolean contains(String qualifiedName) {
    return TYPES.contains(qualifiedName);
  }
}
