package dev.eoslint.analyzer.model.guarantee;

/**
 * A topic on the map.
 *
 * @param name the user's text, with placeholders for what is not known: {@code ${TOPIC}}, {@code
 *     <unknown>}
 * @param resolved whether the name identifies the topic; two unresolved topics are never the same
 */
public record Topic(String name, boolean resolved) {}
