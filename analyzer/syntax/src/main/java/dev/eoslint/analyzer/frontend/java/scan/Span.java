package dev.eoslint.analyzer.frontend.java.scan;

/**
 * A part of a text.
 *
 * @param start the 0-based offset of its first character
 * @param end the offset behind its last one
 */
public record Span(int start, int end) {}
