package dev.eoslint.oracle.runner;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.web.client.RestClient;

/** What one process of a program gets in place of the clients that it creates. */
public final class Host {

  private final Life life;
  private final Broker broker;
  private final RemoteService service;
  private final DataSource dataSource;
  private Optional<StandInConsumer> consumer = Optional.empty();

  Host(Life life, Broker broker, RemoteService service, Database database) {
    this.life = life;
    this.broker = broker;
    this.service = service;
    this.dataSource = FaultyConnection.dataSource(life, database);
  }

  public Consumer<String, String> consumer(Map<?, ?> settings) {
    boolean autoCommit = !String.valueOf(settings.get("enable.auto.commit")).equals("false");
    consumer = Optional.of(new StandInConsumer(life, broker, autoCommit));
    return consumer.get().asConsumer();
  }

  public Producer<String, String> producer(Map<?, ?> settings) {
    return settings.containsKey("transactional.id")
        ? producerWith(Fault.Kind.FAILS, Fault.Kind.TAKES_EFFECT_AND_FAILS)
        : producerWith();
  }

  Producer<String, String> producerWith(Fault.Kind... commitFailures) {
    return new StandInProducer(life, broker, () -> consumer.orElseThrow(), commitFailures)
        .asProducer();
  }

  public StandInHttpClient httpClient() {
    return new StandInHttpClient(life, service);
  }

  public ExecutorService executor() {
    return new LateExecutor(life);
  }

  RestClient restClient() {
    return RestClient.builder()
        .messageConverters(List.of(new StringHttpMessageConverter()))
        .requestFactory((uri, method) -> new StandInRequest(life, service, uri, method))
        .build();
  }

  DataSource dataSource() {
    return dataSource;
  }

  Life life() {
    return life;
  }
}
