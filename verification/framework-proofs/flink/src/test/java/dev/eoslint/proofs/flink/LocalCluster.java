package dev.eoslint.proofs.flink;

import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** A Flink cluster in this JVM that listens only on loopback and restarts no job. */
public final class LocalCluster {

  private LocalCluster() {}

  public static StreamExecutionEnvironment environment() {
    Configuration options = new Configuration();
    options.setString("jobmanager.bind-host", "127.0.0.1");
    options.setString("taskmanager.bind-host", "127.0.0.1");
    options.setString("rest.bind-address", "127.0.0.1");
    options.setString("restart-strategy.type", "none");
    return StreamExecutionEnvironment.createLocalEnvironment(1, options);
  }
}
