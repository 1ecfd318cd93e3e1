package dev.eoslint.analyzer.model;

/**
 * A consumer that is assumed to feed a transactional producer, although no record is seen to get
 * from one to the other: their settings stand together, or the transactions run in its poll loop.
 * It supports no error and has no verdict.
 *
 * @param producer where the transactional id is set, or where the transaction begins
 */
public record AssumedPipeline(Consumer consumer, Site producer) {}
