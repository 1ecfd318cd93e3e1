package dev.eoslint.analyzer.model;

/**
 * An effect in a Kafka transaction of code that consumes no records. Only the caller can repeat it,
 * so it is no finding, but the main checks give it an outcome.
 *
 * @param transaction the begin of the Kafka transaction
 * @param inDatabaseTransaction whether it commits or rolls back with the database's transaction
 */
public record SenderEffect(Effect effect, Site transaction, boolean inDatabaseTransaction) {}
