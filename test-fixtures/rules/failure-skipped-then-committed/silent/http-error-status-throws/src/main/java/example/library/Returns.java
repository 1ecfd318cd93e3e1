package example.library;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The client throws nothing for an error status, so the code does. */
final class Returns {

  private final KafkaConsumer<String, String> consumer;
  private final HttpClient http = HttpClient.newHttpClient();

  Returns(String servers) {
    Properties in = new Properties();
    in.put("bootstrap.servers", servers);
    in.put("group.id", "library");
    in.put("auto.offset.reset", "earliest");
    in.put("enable.auto.commit", "false");
    consumer = new KafkaConsumer<>(in, new StringDeserializer(), new StringDeserializer());
  }

  void run() throws IOException, InterruptedException {
    consumer.subscribe(List.of("returns"));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
      for (ConsumerRecord<String, String> record : records) {
        HttpRequest request =
            HttpRequest.newBuilder(URI.create("https://catalog.example/loans/" + record.key()))
                .PUT(HttpRequest.BodyPublishers.ofString(record.value()))
                .build();
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status >= 300) {
          throw new IOException("The catalog returned " + status);
        }
      }
      consumer.commitSync();
    }
  }
}
