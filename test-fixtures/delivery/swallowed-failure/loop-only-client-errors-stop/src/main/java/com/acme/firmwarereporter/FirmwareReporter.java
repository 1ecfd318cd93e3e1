package com.acme.firmwarereporter;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

public class FirmwareReporter {
  private final Consumer<String, String> consumer = Kafka.newConsumer();

  public static void main(String[] args) throws Exception {
    new FirmwareReporter().run();
  }

  public void run() throws Exception {
    try {
      consumer.subscribe(List.of("firmware-reports"));
      while (true) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
          report(record.key(), record.value());
        }
        consumer.commitSync();
      }
    } finally {
      consumer.close();
    }
  }

  private static void report(String device, String json) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) URI.create("http://fleet/devices/" + device).toURL().openConnection();
    try {
      connection.setRequestMethod("PUT");
      connection.setDoOutput(true);
      try (OutputStream body = connection.getOutputStream()) {
        body.write(json.getBytes(StandardCharsets.UTF_8));
      }
      int status = connection.getResponseCode();
      if (status >= 400 && status < 500) {
        throw new IOException("Fleet service refused " + device + ": " + status);
      }
    } finally {
      connection.disconnect();
    }
  }
}
