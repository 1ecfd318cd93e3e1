package dev.eoslint.analyzer.library.kotlin;

/**
 * The line of Kotlin that an instruction was compiled from.
 *
 * @param file the folders of the package and the name of the file, as in {@code com/acme/Retry.kt};
 *     empty for the class's own code
 * @param line the line in that file, which for inlined code is that of the inline function
 * @param callLine the line in the class's own file, which for inlined code is that of the call
 */
public record Origin(String file, int line, int callLine) {}
