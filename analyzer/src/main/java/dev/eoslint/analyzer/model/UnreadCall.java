package dev.eoslint.analyzer.model;

/**
 * A call in a Kafka transaction whose code was not followed, and that may have an effect.
 *
 * @param reason a sentence on why it was not followed
 * @param inProcess whether its receiver and its use show it to read, compute or fill memory
 */
@Internal
public record UnreadCall(Site site, String reason, String remedy, boolean inProcess) {}
