package dev.eoslint.analyzer.model;

/**
 * A read of the offset that the result of a send tells, where the settings of the producer say how
 * many answers it waits for. Without any answer there is no offset.
 *
 * <p>Source: {@code RecordMetadata.hasOffset}, {@code ProduceResponse.INVALID_OFFSET}.
 *
 * @param producer the producer that sent the record
 * @param site the call that reads the offset, or asks whether there is one
 */
public record OffsetRead(Producer producer, Site site) {}
