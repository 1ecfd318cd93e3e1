package dev.eoslint.analyzer.model;

/**
 * A method that a Kafka transaction would call if the configuration selected its bean.
 *
 * @param name its class and its own name
 * @param mayBeSelected whether production is likely to have other settings than the repository
 */
public record SwitchedOffCall(Site site, String name, boolean mayBeSelected) {}
