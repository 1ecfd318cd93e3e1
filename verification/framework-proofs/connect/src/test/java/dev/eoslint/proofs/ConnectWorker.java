package dev.eoslint.proofs;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.connect.cli.ConnectDistributed;

/** A distributed worker with the files of a sample, in a JVM of its own and on loopback. */
final class ConnectWorker implements AutoCloseable {

  private static final int OK = 200;
  private static final String WRITTEN = "written: ";

  private final HttpClient http = HttpClient.newHttpClient();
  private final Path sample;
  private final String address;
  private final ChildJvm process;

  /** Starts the worker and waits until it is healthy. It keeps its files in {@code folder}. */
  ConnectWorker(Path sample, ChildBroker broker, Path folder) throws IOException {
    this.sample = sample;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      this.address = "http://127.0.0.1:" + free.getLocalPort();
    }
    Properties worker = load("worker");
    worker.setProperty("bootstrap.servers", broker.bootstrapServers());
    worker.setProperty("listeners", address);
    worker.setProperty("plugin.discovery", "service_load");
    for (String topic : new String[] {"config", "offset", "status"}) {
      worker.setProperty(topic + ".storage.replication.factor", "1");
    }
    worker.setProperty("offset.storage.partitions", "1");

    worker.setProperty("status.storage.partitions", "1");
    Path file = folder.resolve("worker.properties");
    try (Writer writer = Files.newBufferedWriter(file)) {
      worker.store(writer, null);
    }
    this.process = ChildJvm.ofMain(ConnectDistributed.class, file.toString());
    try {
      Until.holds("the worker is healthy", this::isHealthy);
    } catch (AssertionError timeout) {
      try (process) {
        throw new AssertionError(process.output(), timeout);
      }
    }
  }

  /** Creates a connector of the sample. */
  HttpResponse<String> create(String connector) throws IOException, InterruptedException {
    Properties config = load(connector);

    return http.send(
        HttpRequest.newBuilder(
                URI.create(address + "/connectors/" + config.get("name") + "/config"))
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(new ObjectMapper().writeValueAsString(config)))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Waits until the sink has written {@code last}, and returns all that it has written. */
  List<String> writtenUpTo(String last) {
    process.awaitLine(WRITTEN + last);
    return process
        .output()
        .lines()
        .filter(line -> line.startsWith(WRITTEN))
        .map(line -> line.substring(WRITTEN.length()))
        .toList();
  }

  private boolean isHealthy() {
    return http.sendAsync(
            HttpRequest.newBuilder(URI.create(address + "/health")).build(),
            HttpResponse.BodyHandlers.discarding())
        .handle((response, refused) -> response != null && response.statusCode() == OK)
        .join();
  }

  private Properties load(String name) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(sample.resolve(name + ".properties"))) {
      properties.load(reader);
    }
    return properties;
  }

  @Override
  public void close() {
    process.close();
  }
}
