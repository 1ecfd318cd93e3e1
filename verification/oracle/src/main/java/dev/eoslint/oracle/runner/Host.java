package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.web.client.RestClient;

/** What one process of a program gets in place of the clients that it creates. */
public final class Host {

  private final Life life;
  private final Broker broker;
  private final RetryLogs retries;
  private final RemoteService service;
  private final DataSource dataSource;
  private final Optional<Persistence> persistence;
  private Optional<StandInConsumer> consumer = Optional.empty();

  Host(Life life, Broker broker, RetryLogs retries, RemoteService service, Database database) {
    this.life = life;
    this.broker = broker;
    this.retries = retries;
    this.service = service;
    this.persistence = database.persistence();
    DataSource connections = FaultyConnection.dataSource(life, database);
    this.dataSource = persistence.map(jpa -> jpa.connectTo(connections)).orElse(connections);
  }

  public Consumer<String, String> consumer(Map<?, ?> settings) {
    boolean autoCommit = !String.valueOf(settings.get("enable.auto.commit")).equals("false");
    consumer = Optional.of(new StandInConsumer(life, this::join, autoCommit));
    return consumer.get().asConsumer();
  }

  private Broker.Member join(String topic) {
    return topic.equals(Event.TOPIC) ? broker.join() : retries.join();
  }

  boolean hasRecords(String topic) {
    return topic.equals(Event.TOPIC) || retries.hasRecords(topic);
  }

  public Producer<String, String> producer(Map<?, ?> settings) {
    return settings.containsKey("transactional.id")
        ? producerWith(Fault.Kind.FAILS, Fault.Kind.TAKES_EFFECT_AND_FAILS)
        : producerWith();
  }

  Producer<String, String> producerWith(Fault.Kind... commitFailures) {
    return new StandInProducer(life, broker, retries, () -> consumer.orElseThrow(), commitFailures)
        .asProducer();
  }

  public StandInHttpClient httpClient() {
    return new StandInHttpClient(life, service);
  }

  public ExecutorService executor() {
    return new LateExecutor(life);
  }

  /** Starts a task on a stand-in executor, which runs it when it is joined. */
  public static CompletableFuture<Void> runAsync(Runnable task, ExecutorService executor) {
    Future<?> submitted = executor.submit(task);
    return new CompletableFuture<>() {
      @Override
      public @Nullable Void join() {
        try {
          submitted.get();
          return null;
        } catch (ExecutionException e) {
          throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
          throw new AssertionError(e);
        }
      }
    };
  }

  Optional<Persistence> persistence() {
    return persistence;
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
