package dev.eoslint.analyzer.model;

/**
 * A method that a Kafka transaction would call if the configuration selected its bean.
 *
 * @param name its class and its own name
 */
@Internal
public record SwitchedOffCall(Site site, String name) {}
