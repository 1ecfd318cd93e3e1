package dev.eoslint.analyzer.model;

/**
 * Where code takes the name of a topic from, if that name is not known.
 *
 * @param user the send, or the creation of the consumer
 * @param source the name, with a variable for each getter, field or key that it comes from
 */
public record TopicSource(Site user, Value source) {}
