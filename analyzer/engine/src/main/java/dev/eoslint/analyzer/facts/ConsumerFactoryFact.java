package dev.eoslint.analyzer.facts;

/**
 * The settings that a framework would give to the consumers of its listeners, whether or not there
 * are any.
 */
public record ConsumerFactoryFact(ClientFact consumer) {}
