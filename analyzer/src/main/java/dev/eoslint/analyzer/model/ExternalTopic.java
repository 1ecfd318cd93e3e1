package dev.eoslint.analyzer.model;

/**
 * A topic that a producer outside the project writes in transactions.
 *
 * @param name the name of the topic
 * @param site where the settings say so
 */
public record ExternalTopic(String name, Site site) {}
