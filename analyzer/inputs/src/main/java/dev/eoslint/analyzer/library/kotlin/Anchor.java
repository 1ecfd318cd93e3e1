package dev.eoslint.analyzer.library.kotlin;

/**
 * Ties a word of the decompiled Java to the Kotlin that it stands for.
 *
 * @param javaLine the line of the Java text
 * @param javaWord the name of a method, field or class, or a string constant; empty for an
 *     instruction without a name
 * @param kotlinWord what to look for in the line of Kotlin
 */
public record Anchor(int javaLine, String javaWord, String kotlinWord, Origin origin) {}
