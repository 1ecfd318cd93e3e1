package dev.eoslint.analyzer.model;

/**
 * A consumer that is assumed to feed a transactional producer, although no record is seen to get
 * from one to the other: their settings stand together, or the transactions run in its poll loop.
 * It supports no error and has no verdict.
 *
 * @param producer where the transactional id is set, or where the transaction begins
 * @param mayBeUnused whether only a library's factory shows the consumer, and no listener of the
 *     application is seen. Its settings then support no finding, and are not checked unless safe.
 */
public record AssumedPipeline(Consumer consumer, Site producer, boolean mayBeUnused) {}
