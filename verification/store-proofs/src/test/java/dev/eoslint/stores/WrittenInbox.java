package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.cli.InProcess;
import dev.eoslint.stores.Surroundings.Client;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The class that {@code eoslint add-inbox} writes for a service, on the tables of its migrations.
 */
final class WrittenInbox implements AutoCloseable {

  private static final String INSERT = "INSERT INTO payments (amount) VALUES (5)";

  private final DataSource database;
  private final URLClassLoader loader;
  private final Object inbox;

  /** Null in the class's form for JDBC. */
  private final EntityManagerFactory entities;

  WrittenInbox(Server server, Client client, DataSource database, Path root)
      throws IOException, ReflectiveOperationException {
    this.database = database;
    Project project = new Trial(plainService(server, client), root).project();
    InProcess command = InProcess.run(root, "add-inbox");
    assertThat(command.exitCode()).as(command.err()).isZero();
    try (Stream<Path> migrations = Files.list(project.resources().resolve("db/migration"))) {
      migrations
          .sorted()
          .map(FileSystemResource::new)
          .forEach(script -> new ResourceDatabasePopulator(script).execute(database));
    }
    loader =
        new URLClassLoader(
            new URL[] {Service.compile(project).toUri().toURL()}, getClass().getClassLoader());
    entities = client.isJpa() ? entitiesOn(database) : null;
    inbox =
        loader
            .loadClass("example.KafkaInbox")
            .getConstructors()[0]
            .newInstance(client.isJpa() ? entities : database);
  }

  String once(String id, Callable<String> work) throws Exception {
    Method once =
        Arrays.stream(inbox.getClass().getMethods())
            .filter(method -> method.getName().equals("once"))
            .findFirst()
            .orElseThrow();
    Class<?>[] type = {once.getParameterTypes()[1]};
    try {
      return (String)
          once.invoke(
              inbox, id, Proxy.newProxyInstance(loader, type, (self, run, none) -> work.call()));
    } catch (InvocationTargetException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw (Exception) failed.getCause();
    }
  }

  int purge(Duration age) throws ReflectiveOperationException {
    return (int) inbox.getClass().getMethod("purge", Duration.class).invoke(inbox, age);
  }

  /** Inserts a payment with the service's client, and returns the outcome. */
  String pay(String outcome) {
    if (entities == null) {
      new JdbcTemplate(database).update(INSERT);
    } else {
      SharedEntityManagerCreator.createSharedEntityManager(entities)
          .createNativeQuery(INSERT)
          .executeUpdate();
    }
    return outcome;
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

  private static Surroundings plainService(Server server, Client client) {
    return new Surroundings(
        "3.5.6",
        server,
        client,
        Surroundings.Managers.PRIMARY_DATABASE,
        Surroundings.Visibility.PUBLIC,
        Surroundings.Transaction.UNANNOTATED,
        /* checked= */ false,
        Surroundings.Decision.ALWAYS_PAID,
        Surroundings.Input.PAYLOAD,
        Surroundings.Local.NO_LOCAL,
        Surroundings.Second.NO_SECOND,
        Surroundings.SchemaTool.FLYWAY,
        Surroundings.Reader.FOLLOWS_GATE,
        Surroundings.Ids.UNIQUE_IDS,
        /* laterWrite= */ false,
        Twist.NO_TWIST);
  }

  private static EntityManagerFactory entitiesOn(DataSource database) {
    LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(database);
    factory.setPackagesToScan("example");
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.afterPropertiesSet();
    return factory.getObject();
  }
}
