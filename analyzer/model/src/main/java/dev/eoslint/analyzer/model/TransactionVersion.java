package dev.eoslint.analyzer.model;

/**
 * A command sets the feature {@code transaction.version} of a cluster, which chooses the protocol
 * of transactions on brokers 4.0 and later (KIP-890).
 *
 * @param level the level as it is written: a number or a variable; empty when it follows from a
 *     release
 * @param site the command
 */
public record TransactionVersion(String level, Site site) {}
