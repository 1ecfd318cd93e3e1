package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.index.WordFilter;

/**
 * A file after the one time that all files are read.
 *
 * @param file the file
 * @param words the capitalised words of a Java file; nothing asks for those of other files, whose
 *     filter is empty
 */
record ScannedFile(SourceFile file, WordFilter words) {}
