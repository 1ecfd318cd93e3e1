package dev.eoslint.analyzer.model;

/**
 * Why a call of an inbox class may change what its work does.
 *
 * @param reason one sentence: what changes
 * @param step one sentence: how to avoid that
 */
public record InboxObstacle(String reason, String step) {}
