package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * What a main setting of a pipeline is in one environment.
 *
 * @param environment empty if it has no name
 * @param profile the profile that gives this value, if it is open which are active
 * @param value empty if its text is not known
 * @param sharing present for an id
 * @param site where the value is written, or where the key is missing
 * @param byDefault whether nothing is seen to set the key
 */
public record DeployedSetting(
    String environment,
    MainSetting setting,
    Optional<String> profile,
    Optional<String> value,
    Optional<Provenance.Sharing> sharing,
    Certainty certainty,
    Site site,
    boolean byDefault) {}
