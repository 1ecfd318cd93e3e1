package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.model.Site;

/**
 * What the settings and the annotations of the calling methods say of the write at {@code site}.
 *
 * @param declared whether the settings declare a calling method safe to repeat
 * @param declaredForStore whether they do so for this kind of store
 * @param inbox whether an annotation such as {@code @Idempotent} is around it
 * @param commitsWithInbox whether it shares a database transaction with that annotation's mark
 */
public record Assurances(
    Site site,
    boolean declared,
    boolean declaredForStore,
    boolean inbox,
    boolean commitsWithInbox) {}
