package dev.eoslint.analyzer.model;

/** A statement that puts a constant under the key of the transactional id. */
@Internal
public record ConstantId(Site site) {}
