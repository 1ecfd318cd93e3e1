package dev.eoslint.analyzer.dialect.spi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a class that reads a language or a file format, such as SQL or a pointcut. No other class
 * of a dialect may match regular expressions: what a name means is a row in {@code
 * knowledge.names}.
 */
@Target(ElementType.TYPE)
public @interface TextParser {}
