package dev.eoslint.stores;

import dev.eoslint.stores.InboxService.Form;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The compiled class that {@code eoslint add-inbox} has written, and the clients of its service.
 */
final class WrittenInbox implements AutoCloseable {

  private static final String INSERT = "INSERT INTO payments (amount) VALUES (5)";

  private final DataSource database;
  private final URLClassLoader loader;
  private final Object inbox;

  /** Null in the class's form for JDBC. */
  private final EntityManagerFactory entities;

  /** A row that Hibernate writes only when it flushes. */
  @Entity(name = "Hall")
  @Table(name = "halls")
  static class Hall {
    @Id int id;
    int seats;
    @Version int version;
  }

  WrittenInbox(InboxService service, Form form, DataSource database)
      throws IOException, ReflectiveOperationException {
    this.database = database;
    loader =
        new URLClassLoader(
            new URL[] {Service.compile(service.project()).toUri().toURL()},
            getClass().getClassLoader());
    entities = form == Form.JPA ? entitiesOn(database) : null;
    inbox =
        loader
            .loadClass("example.KafkaInbox")
            .getConstructors()[0]
            .newInstance(form == Form.JPA ? entities : database);
  }

  String once(String eventId, Callable<String> work) throws Exception {
    return once(eventId, "Billing.bill", work);
  }

  /** Calls the form for a record if {@code source} is one, and else that for an event id. */
  String once(Object source, String step, Callable<String> work) throws Exception {
    return (String) call("once", "Work", source, step, work);
  }

  void runOnce(Object source, String step, Callable<String> writes) throws Exception {
    call("runOnce", "Writes", source, step, writes);
  }

  int purge(Duration age) throws ReflectiveOperationException {
    return (int) inbox.getClass().getMethod("purge", Duration.class).invoke(inbox, age);
  }

  /** Does what Spring does at the start of the application. */
  void start() {
    ((SmartInitializingSingleton) inbox).afterSingletonsInstantiated();
  }

  /** Inserts a payment with the service's client, and returns the outcome. */
  String pay(String outcome) {
    if (entities == null) {
      jdbc().update(INSERT);
    } else {
      entityManager().createNativeQuery(INSERT).executeUpdate();
    }
    return outcome;
  }

  /** Returns a client that takes part in the thread's transaction. */
  JdbcTemplate jdbc() {
    return new JdbcTemplate(database);
  }

  EntityManager entityManager() {
    return SharedEntityManagerCreator.createSharedEntityManager(entities);
  }

  /** Returns a template on a manager such as the service has. */
  TransactionTemplate serviceTransaction() {
    return new TransactionTemplate(
        entities == null
            ? new JdbcTransactionManager(database)
            : new JpaTransactionManager(entities));
  }

  @Override
  public void close() throws IOException {
    if (entities != null) {
      entities.close();
    }
    loader.close();
  }

  private Object call(String method, String callback, Object source, String step, Callable<?> work)
      throws Exception {
    Class<?> type = loader.loadClass("example.KafkaInbox$" + callback);
    Class<?> first = source instanceof ConsumerRecord ? ConsumerRecord.class : String.class;
    Object proxy =
        Proxy.newProxyInstance(loader, new Class<?>[] {type}, (self, run, none) -> work.call());
    try {
      return inbox
          .getClass()
          .getMethod(method, first, String.class, type)
          .invoke(inbox, source, step, proxy);
    } catch (InvocationTargetException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw (Exception) failed.getCause();
    }
  }

  private static EntityManagerFactory entitiesOn(DataSource database) {
    LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(database);
    factory.setManagedTypes(PersistenceManagedTypes.of(Hall.class.getName()));
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.afterPropertiesSet();
    return factory.getObject();
  }
}
