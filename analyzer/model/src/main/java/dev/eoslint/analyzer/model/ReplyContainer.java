package dev.eoslint.analyzer.model;

/**
 * A listener container whose listener is a framework's request-reply template. It hands each record
 * to a waiting caller, and runs none of the application's code.
 *
 * @param site where it is created
 */
public record ReplyContainer(Site site) {}
