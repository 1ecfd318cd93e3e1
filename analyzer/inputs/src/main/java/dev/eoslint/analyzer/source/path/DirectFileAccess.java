package dev.eoslint.analyzer.source.path;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Marks a class that reads files without {@link Disk}. */
@Target(ElementType.TYPE)
public @interface DirectFileAccess {

  /** Returns why no reused result can be out of date because of that. */
  String value();
}
