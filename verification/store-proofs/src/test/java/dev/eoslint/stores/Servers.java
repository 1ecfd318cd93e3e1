package dev.eoslint.stores;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;

/** The servers of one test class. Each starts when it is first needed. */
final class Servers {

  private final Map<Server, RunningServer> started = new EnumMap<>(Server.class);

  RunningServer running(Server server) throws IOException, InterruptedException {
    if (!started.containsKey(server)) {
      started.put(server, new RunningServer(server));
      started.get(server).start();
    }
    return started.get(server);
  }

  void stop() throws IOException, InterruptedException {
    for (RunningServer server : started.values()) {
      server.stop();
    }
  }
}
