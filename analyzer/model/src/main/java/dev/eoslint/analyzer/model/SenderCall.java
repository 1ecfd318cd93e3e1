package dev.eoslint.analyzer.model;

/**
 * A call that may change another system, in code that consumes no records and sends with a
 * transactional producer.
 *
 * @param flow the entry of that code
 */
public record SenderCall(Site flow, Site site) {}
