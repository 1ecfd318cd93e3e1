package dev.eoslint.analyzer.fixer;

import java.nio.charset.Charset;

/**
 * A file before and after its fixes.
 *
 * @param path relative to the root, with forward slashes
 * @param charset in which a diff has to be written to match the file
 */
public record FileChange(String path, String before, String after, Charset charset) {}
