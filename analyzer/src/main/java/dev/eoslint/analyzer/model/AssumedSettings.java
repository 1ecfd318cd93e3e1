package dev.eoslint.analyzer.model;

/**
 * The settings that a consumer is assumed to get from outside its code, as no other consumer can be
 * meant by them. They support no error and no verdict.
 *
 * @param reader the {@linkplain Consumer#creation creation} of the consumer that reads the records
 * @param source the consumer that the settings alone describe
 */
public record AssumedSettings(Site reader, Consumer source) {}
