package dev.eoslint.proofs;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;

/** A broker on loopback in a JVM of its own, so that a test can have any kafka-clients. */
final class ChildBroker implements AutoCloseable {

  private static final short SINGLE_REPLICA = 1;

  private final ChildJvm process;
  private final String bootstrapServers;
  private final Admin admin;

  private ChildBroker(ChildJvm process) {
    this.process = process;
    this.bootstrapServers =
        process.awaitLine(BrokerMain.READY).substring(BrokerMain.READY.length());
    this.admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers));
  }

  /**
   * Starts a broker and waits until it answers. It creates no topics by itself.
   *
   * @param settings broker settings as {@code key=value}
   */
  static ChildBroker start(String... settings) {
    return new ChildBroker(ChildJvm.ofTool("dev.eoslint.proofs.BrokerMain", List.of(settings)));
  }

  /** Returns what clients take as {@code bootstrap.servers}. */
  String bootstrapServers() {
    return bootstrapServers;
  }

  /** Returns a client that is closed with the broker. */
  Admin admin() {
    return admin;
  }

  /** Creates a topic with one partition. */
  Topic createTopic(String name) {
    Results.of(admin.createTopics(List.of(new NewTopic(name, 1, SINGLE_REPLICA))).all());
    return new Topic(bootstrapServers, name);
  }

  /** Returns the consumer group of this name, which may not exist yet. */
  Group group(String name) {
    return new Group(admin, name);
  }

  @Override
  public void close() {
    try (process) {
      admin.close();
      process.awaitExit();
    }
  }
}
