package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.model.Site;

/**
 * A database transaction that has committed although a checked exception has left it.
 *
 * @param annotation what has opened it
 * @param exempted whether that says so itself, as with {@code noRollbackFor}
 */
public record CheckedCommit(Site annotation, String exception, boolean exempted) {}
