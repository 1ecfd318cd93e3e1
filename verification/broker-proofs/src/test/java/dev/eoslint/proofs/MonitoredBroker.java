package dev.eoslint.proofs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;

/**
 * A {@link Broker} whose metrics can be read.
 *
 * <p>It has its own process, because the brokers of one JVM register and remove the same MBean
 * names. Queries go through the standard input and output, so no JMX port is opened.
 */
final class MonitoredBroker implements AutoCloseable {

  /** Tells answers from the JVM's own output. */
  private static final String ANSWER = "Answer: ";

  private final Process process;
  private final PrintWriter queries;
  private final BufferedReader output;
  private final String bootstrapServers;

  private MonitoredBroker(Process process) {
    this.process = process;
    this.queries = new PrintWriter(process.outputWriter(UTF_8), true);
    this.output = process.inputReader(UTF_8);
    this.bootstrapServers = nextAnswer();
  }

  /** Starts a broker and waits until it answers. */
  static MonitoredBroker start() throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx512m",
                "-Dproofs.jvm=" + Integer.getInteger("proofs.jvm", 0),
                "-cp",
                System.getProperty("java.class.path"),
                MonitoredBroker.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      return new MonitoredBroker(process);
    } catch (RuntimeException e) {
      process.destroyForcibly();
      throw e;
    }
  }

  /** Runs the broker and answers one query a line, until the standard input is closed. */
  public static void main(String[] arguments) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try (Broker broker = Broker.start()) {
      System.out.println(ANSWER + broker.bootstrapServers());
      for (String query = input.readLine(); query != null; query = input.readLine()) {
        String[] names = query.split("\t", 2);
        OptionalDouble value = new Metric(names[0], names[1]).read();
        System.out.println(value.isPresent() ? ANSWER + value.getAsDouble() : ANSWER);
      }
    }
  }

  /** Returns what clients take as {@code bootstrap.servers}. */
  String bootstrapServers() {
    return bootstrapServers;
  }

  /** Returns what {@link Metric#read} gives in the broker's process. */
  OptionalDouble read(Metric metric) {
    queries.println(metric.mbean() + "\t" + metric.attribute());
    String value = nextAnswer();
    return value.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(value));
  }

  private String nextAnswer() {
    // A read from a pipe has no timeout of its own.
    return Results.of(
            CompletableFuture.supplyAsync(
                () -> output.lines().filter(line -> line.startsWith(ANSWER)).findFirst()))
        .orElseThrow(() -> new IllegalStateException("The broker ended; see its standard error."))
        .substring(ANSWER.length());
  }

  @Override
  public void close() {
    queries.close();
    try {
      Results.of(process.onExit());
    } finally {
      process.destroyForcibly();
    }
  }
}
