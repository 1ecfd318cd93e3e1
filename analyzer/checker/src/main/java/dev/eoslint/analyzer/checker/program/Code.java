package dev.eoslint.analyzer.checker.program;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The executable part of a {@link Program}: the routines that the model checker starts, and the
 * fields that their code changes.
 *
 * @param roots what runs, in order: the last one polls or gets the records, and earlier ones
 *     initialize its object
 * @param usesOffsets whether it asks a record for its place, or calls a consumer or container
 * @param handled the exceptions that its handlers name, except beside {@code
 *     ProducerFencedException}, where they are treated like that
 */
public record Code(
    List<Routine> roots, Map<Slot, Memory> memory, boolean usesOffsets, Set<String> handled) {}
