package dev.eoslint.analyzer.model;

/**
 * A property of a framework that the application also reads by its name, so that it cannot be
 * removed.
 *
 * @param site its entry
 * @param reader a file that reads it
 */
public record NeededProperty(Site site, String reader) {}
