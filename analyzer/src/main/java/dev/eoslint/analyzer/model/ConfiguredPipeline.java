package dev.eoslint.analyzer.model;

/**
 * A transactional pipeline that only settings show: a transactional id beside the settings of a
 * consumer that no code is seen to use. It is an assumption, so it supports no error and has no
 * verdict.
 *
 * @param consumer the consumer that the settings describe
 * @param transactionalId where the id or its prefix is set
 */
public record ConfiguredPipeline(Consumer consumer, Site transactionalId) {}
