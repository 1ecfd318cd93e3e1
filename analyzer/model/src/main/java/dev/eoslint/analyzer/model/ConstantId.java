package dev.eoslint.analyzer.model;

/** A statement that puts a constant under the key of the transactional id. */
public record ConstantId(Site site) {}
