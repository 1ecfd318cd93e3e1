package dev.eoslint.proofs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.stream.binder.kafka.config.ClientFactoryCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;

/** One run of a sample on topics of its own, with the client factories that the binder builds. */
final class BinderRun implements AutoCloseable {
  /** The broker rejects this on the intake topic, after the producer has accepted it. */
  static final String OVERSIZED = "x".repeat(5_000);

  final Topic tickets;
  final Topic assigned;
  final Topic journal;
  final Topic parked;
  final Topic intake;
  final Group desk;
  final List<ProducerFactory<?, ?>> producers = new CopyOnWriteArrayList<>();
  final List<ConsumerFactory<?, ?>> consumers = new CopyOnWriteArrayList<>();

  /** The properties of the next start. */
  final Map<String, Object> properties = new HashMap<>();

  private final List<ConfigurableApplicationContext> started = new CopyOnWriteArrayList<>();

  /**
   * Prepares a run.
   *
   * @param name the start of the names of its topics and group
   * @param sample the name of the properties file
   */
  BinderRun(ChildBroker broker, String name, String sample) {
    String prefix = name + "-";
    tickets = broker.createTopic(prefix + "tickets");
    assigned = broker.createTopic(prefix + "assigned");
    journal = broker.createTopic(prefix + "journal");
    parked = broker.createTopic(prefix + "parked");
    desk = broker.group(prefix + "desk");
    NewTopic small =
        new NewTopic(prefix + "intake", 1, (short) 1).configs(Map.of("max.message.bytes", "1000"));
    Results.of(broker.admin().createTopics(List.of(small)).all());
    intake = new Topic(broker.bootstrapServers(), small.name());
    try {
      PropertiesLoaderUtils.loadAllProperties(sample + ".properties")
          .forEach((key, value) -> properties.put(key.toString(), value));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    properties.put("topics", prefix);
    properties.put("HOSTNAME", name);
    properties.put("spring.kafka.bootstrap-servers", broker.bootstrapServers());
    properties.put("spring.cloud.stream.default.consumer.back-off-initial-interval", 1);
    // Otherwise a binding that fails is only logged and tried again.
    properties.put("spring.cloud.stream.binding-retry-interval", 0);
  }

  void start(Class<?> application) {
    started.add(
        new SpringApplicationBuilder(application)
            .bannerMode(Banner.Mode.OFF)
            .properties(properties)
            .initializers(
                context -> context.getBeanFactory().registerSingleton("observer", new Observer()))
            .run());
  }

  <T> T bean(Class<T> type) {
    return started.get(0).getBean(type);
  }

  @Override
  public void close() {
    started.forEach(ConfigurableApplicationContext::close);
  }

  private final class Observer implements ClientFactoryCustomizer {
    @Override
    public void configure(ProducerFactory<?, ?> factory) {
      producers.add(factory);
    }

    @Override
    public void configure(ConsumerFactory<?, ?> factory) {
      consumers.add(factory);
    }
  }
}
