package dev.eoslint.analyzer.engine.typestate;

import dev.eoslint.analyzer.model.Site;

/**
 * The typestate of a {@code Lock} or {@code Semaphore} between its acquisition and its release.
 *
 * @param since the call that took it
 */
public record HeldLock(Site since) implements Typestate {}
