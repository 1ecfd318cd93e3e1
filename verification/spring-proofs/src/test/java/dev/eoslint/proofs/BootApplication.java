package dev.eoslint.proofs;

import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;

/** A running application with its own topics and database. The database rejects the id "bad". */
final class BootApplication implements AutoCloseable {
  static final String LARGE = "x".repeat(300);

  private final ConfigurableApplicationContext context;
  private final Broker broker;
  private final String name;
  private final JdbcTemplate jdbc;
  private final BootProgram program;

  BootApplication(
      ConfigurableApplicationContext context, Broker broker, String name, BootProgram program) {
    this.program = program;
    this.context = context;
    this.broker = broker;
    this.name = name;
    this.jdbc = context.getBean(JdbcTemplate.class);
    jdbc.execute("CREATE TABLE done (id VARCHAR PRIMARY KEY CHECK (id <> 'bad'))");
    jdbc.execute("CREATE TABLE outbox (id VARCHAR)");
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  ProvenVerdict declaredVerdict() {
    return program.verdict().orElseThrow();
  }

  Topic topic(String suffix) {
    return new Topic(broker.bootstrapServers(), name + suffix);
  }

  /** Writes the input, and waits until the listener's group has committed all of it. */
  void consume(String... values) {
    topic("").write(values);
    Until.holds("the input is committed", () -> offset() == values.length);
  }

  /** Writes a record whose failure stops the container, and waits for that. */
  void stopOn(String value) {
    topic("").write(value);
    Until.holds("the container has stopped", this::isStopped);
  }

  /**
   * Writes a record, and restarts the container with new clients once the record is committed or
   * has crashed it. Returns when the record is committed.
   */
  void consumeDespiteCrash(String value) {
    topic("").write(value);
    long end = topic("").end();
    Until.holds("the record is committed or has crashed", () -> offset() == end || isStopped());
    // A listener that acknowledges first may still be at work, or about to crash.
    KafkaListenerEndpointRegistry containers = bean(KafkaListenerEndpointRegistry.class);
    containers.stop();
    Until.holds("the consumer has left", () -> isStopped() && broker.group(name).members() == 0);
    bean(ProducerFactory.class).reset();
    containers.start();
    Until.holds("the record is committed", () -> offset() == end);
  }

  private boolean isStopped() {
    return bean(KafkaListenerEndpointRegistry.class).getListenerContainers().stream()
        .noneMatch(MessageListenerContainer::isChildRunning);
  }

  void awaitOffset(String groupSuffix, String topicSuffix) {
    Until.holds(
        "the record is committed",
        () -> broker.group(name + groupSuffix).offset(topic(topicSuffix)) > 0);
  }

  long offset() {
    return broker.group(name).offset(topic(""));
  }

  List<String> output() {
    return topic("-out").committed();
  }

  List<String> deadLetters() {
    return topic("-dlt").committed();
  }

  List<String> rows() {
    return jdbc.queryForList("SELECT id FROM done", String.class);
  }

  List<String> outbox() {
    return jdbc.queryForList("SELECT id FROM outbox", String.class);
  }

  void addToOutbox(String id) {
    jdbc.update("INSERT INTO outbox VALUES (?)", id);
  }

  @Override
  public void close() {
    context.close();
  }
}
