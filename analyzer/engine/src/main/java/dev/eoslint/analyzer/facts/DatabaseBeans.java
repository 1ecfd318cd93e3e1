package dev.eoslint.analyzer.facts;

import java.util.Optional;

/**
 * The beans of one of an application's several relational databases.
 *
 * @param dataSource the name of its {@code DataSource}
 * @param primary whether Spring injects that one by type
 * @param entityManagerFactory the name of the factory that the application declares for it
 */
public record DatabaseBeans(
    String dataSource, boolean primary, Optional<String> entityManagerFactory) {}
