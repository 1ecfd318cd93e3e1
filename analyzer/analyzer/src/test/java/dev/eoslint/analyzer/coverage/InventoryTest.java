package dev.eoslint.analyzer.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.analysis.ApplicationReader;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InventoryTest {
  private static final String IMPORTS =
      """
      package port;
      import io.micronaut.configuration.kafka.annotation.KafkaClient;
      import java.util.*;
      import org.apache.kafka.clients.consumer.*;
      import org.apache.kafka.clients.producer.*;
      import org.apache.kafka.streams.StreamsBuilder;
      import org.eclipse.microprofile.reactive.messaging.*;
      import org.springframework.cloud.stream.function.StreamBridge;
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.core.*;
      import org.springframework.kafka.listener.*;
      import org.springframework.messaging.handler.annotation.SendTo;
      import reactor.kafka.receiver.KafkaReceiver;
      """;

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Consumer<K, V> c; void m() { this.c.poll(t); }                                     | POLL
          void m() { try (var c = new KafkaConsumer<>(p)) { c.poll(t); } }                   | POLL
          void m(Object o) { ((ShareConsumer<K, V>) o).poll(t); }                            | SHARE_POLL
          void m(List<Consumer<K, V>> all) { all.forEach(c -> c.poll(t)); }                  | POLL
          void m(ConsumerFactory<K, V> f) { f.createConsumer().poll(t); }                    | POLL
          Map<String, KafkaTemplate<K, V>> all; void m() { all.get(a).send(b); }             | SEND
          Producer<K, V> p() { return null; } void m() { all.forEach(p()::send); }           | SEND
          void m(KafkaTemplate<K, V> k) { k.executeInTransaction(t -> t.send(a)); }          | SEND
          void m() { Vendor.client().send(new ProducerRecord<>(a, b)); }                     | SEND
          void m(StreamBridge b) { b.send(a, c); }                                           | SEND
          Emitter<V> e; void m() { new Runnable() { public void run() { e.send(a); } }; }    | SEND
          void m(StreamsBuilder b) { b.stream(a).filter(f).to(c); }                          | SEND SOURCE
          void m() { KafkaReceiver.create(o).receive(); }                                    | SOURCE
          void m() { new KafkaMessageListenerContainer<>(f, p); }                            | CONTAINER
          @KafkaListener @SendTo V m(V v) { return v; }                                      | LISTENER REPLY
          @Incoming("a") @Outgoing("b") V m(V v) { return v; }                               | LISTENER OUTGOING
          @Channel("a") Multi<V> in; @Channel("b") Emitter<V> out;                           | INJECTED_STREAM
          @KafkaClient interface Client { void tell(V v); }                                  | CLIENT
          class Own extends KafkaProducer<K, V> {} void m(Own o) { o.send(r); }              | SEND
          Consumer<K, V> c; void m(Queue<V> c) { c.poll(); }                                 | ''
          interface Producer { void send(V v); } void m(Producer p) { p.send(v); }           | ''
          @SendTo V m(V v) { return v; }                                                     | ''
          void m() { var a = a.next(); a.send(b); }                                          | ''
          """)
  void findsEndpointsByDeclaredTypes(String members, String roles) throws IOException {
    write("Dock", IMPORTS + "class Dock { " + members + " }");

    SourceTree sources = read();

    assertThat(
            String.join(
                " ",
                inventory(sources, new JavaFrontend(sources)).stream()
                    .map(endpoint -> endpoint.role().name())
                    .toList()))
        .isEqualTo(roles);
  }

  @Test
  void followsDeclarationsOnlyIntoFilesThatMentionKafka() throws IOException {
    write("Base", IMPORTS + "class Base extends Plain { Producer<K, V> producer; }");
    write(
        "Dock",
        IMPORTS + "class Dock extends Base { void m(Plain p) { producer.send(r); p.send(r); } }");
    write("Plain", "package port; class Plain { void send(Object r) { other.send(r); } }");
    SourceTree sources = read();
    JavaFrontend frontend = new JavaFrontend(sources);

    assertThat(inventory(sources, frontend))
        .extracting(Endpoint::name)
        .containsExactly("producer.send()");
    assertThat(frontend.parsedFiles()).containsExactlyInAnyOrder("Base.java", "Dock.java");
  }

  @Test
  void findsTheUsersOfAComposedAnnotationWithoutParsingThem() throws IOException {
    write("OnShips", IMPORTS + "@KafkaListener @interface OnShips {}");
    write("Dock", "package port; class Dock { @OnShips void m(String ship) {} }");
    SourceTree sources = read();
    JavaFrontend frontend = new JavaFrontend(sources);

    assertThat(inventory(sources, frontend))
        .extracting(endpoint -> endpoint.name() + " " + endpoint.site().file())
        .containsExactly("@OnShips Dock.java");
    assertThat(frontend.parsedFiles()).containsExactly("OnShips.java");
  }

  private static List<Endpoint> inventory(SourceTree sources, JavaFrontend frontend) {
    return Inventory.of(sources.files().stream(), sources, frontend);
  }

  private void write(String type, String code) throws IOException {
    Files.writeString(root.resolve(type + ".java"), code);
  }

  private SourceTree read() {
    return SourceTree.read(
        new SourceRequest(root, List.of(root), List.of(), ApplicationReader.triggerWords(), false));
  }
}
