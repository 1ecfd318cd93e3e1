package dev.eoslint.proofs;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Properties;

/** Runs a {@link Broker} for another process, until that process closes the standard input. */
final class BrokerMain {

  /** What precedes the bootstrap servers on the standard output. */
  static final String READY = "Broker listens on ";

  private BrokerMain() {}

  /** Takes broker settings as {@code key=value}. */
  public static void main(String[] arguments) throws IOException {
    Properties settings = new Properties();
    for (String argument : arguments) {
      String[] setting = argument.split("=", 2);
      settings.put(setting[0], setting[1]);
    }
    try (Broker broker = Broker.start(settings)) {
      System.out.println(READY + broker.bootstrapServers());
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
