package dev.eoslint.oracle.runner;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.dao.support.PersistenceExceptionTranslationInterceptor;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** Hibernate and Spring Data for the entities of one compilation, whose processes take turns. */
final class Persistence implements AutoCloseable {
  private final DelegatingDataSource dataSource = new DelegatingDataSource();
  private final LocalContainerEntityManagerFactoryBean unit =
      new LocalContainerEntityManagerFactoryBean();
  private final Map<Class<?>, Object> repositories = new HashMap<>();
  private final JpaTransactionManager manager;
  private final JpaRepositoryFactory factory;

  Persistence(Compilation compilation) throws ClassNotFoundException {
    // Hibernate would report every planned failure through java.util.logging.
    System.setProperty("org.jboss.logging.provider", "slf4j");
    List<String> entities =
        compilation.sharedClasses().stream()
            .filter(type -> type.isAnnotationPresent(Entity.class))
            .map(Class::getName)
            .toList();
    unit.setDataSource(dataSource);
    unit.setManagedTypes(PersistenceManagedTypes.of(entities, List.of()));
    unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    unit.setJpaPropertyMap(
        Map.of(
            "hibernate.dialect", "org.hibernate.dialect.H2Dialect",
            "hibernate.boot.allow_jdbc_metadata_access", "false",
            "hibernate.xml_mapping_enabled", "false",
            "hibernate.classLoaders", List.of(compilation)));
    unit.afterPropertiesSet();
    EntityManagerFactory sessions = Objects.requireNonNull(unit.getObject());
    manager = new JpaTransactionManager(sessions);
    factory =
        new JpaRepositoryFactory(SharedEntityManagerCreator.createSharedEntityManager(sessions));
    factory.setBeanClassLoader(compilation);
    factory.addRepositoryProxyPostProcessor((proxy, repository) -> advise(proxy));
  }

  /** Adds what Spring Data's factory bean adds. The transactions are those of its base class. */
  private void advise(ProxyFactory proxy) {
    proxy.addAdvice(new PersistenceExceptionTranslationInterceptor(unit));
    proxy.addAdvice(
        new TransactionInterceptor(
            (TransactionManager) manager, new AnnotationTransactionAttributeSource()));
  }

  /** Turns to the connections of a new process, and returns the source that transactions bind. */
  DataSource connectTo(DataSource connections) {
    dataSource.setTargetDataSource(connections);
    return dataSource;
  }

  PlatformTransactionManager manager() {
    return manager;
  }

  Object repository(Class<?> type) {
    return repositories.computeIfAbsent(type, factory::getRepository);
  }

  @Override
  public void close() {
    unit.destroy();
  }
}
