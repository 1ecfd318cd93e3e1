package dev.eoslint.stores;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.util.FileSystemUtils;

/** A server's process, on a free port and with its data in a temporary folder. */
final class RunningServer {

  /** PostgreSQL and MySQL refuse to run as root, so root runs all servers as "nobody". */
  private static final int NOBODY = 65534;

  private final Server server;
  private final Path folder = Files.createTempDirectory("store");
  private final Path log = folder.resolve("log");
  private final boolean asRoot = Files.getAttribute(folder, "unix:uid").equals(0);
  private final int port;
  private Process process;
  private Contents contents;

  RunningServer(Server server) throws IOException {
    this.server = server;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    if (asRoot) {
      Files.setAttribute(folder, "unix:uid", NOBODY);
    }
  }

  int port() {
    return port;
  }

  Contents contents() {
    return contents;
  }

  void start() throws IOException, InterruptedException {
    for (String command : server.setup()) {
      if (run(command).waitFor() != 0) {
        throw new IOException(command + " has failed:\n" + Files.readString(log));
      }
    }
    process = run(server.start());
    // The deadline only ends a hang.
    contents = Contents.of(server, port);
    Instant deadline = Instant.now().plusSeconds(180);
    while (true) {
      try {
        contents().clear();
        return;
      } catch (RuntimeException notReady) {
        if (!process.isAlive() || Instant.now().isAfter(deadline)) {
          throw new IOException(server + " does not answer:\n" + Files.readString(log), notReady);
        }
        Thread.sleep(300);
      }
    }
  }

  void stop() throws IOException, InterruptedException {
    if (process != null) {
      contents.close();
      // A member of a replica set would take 15 seconds to leave it.
      if (server == Server.MONGODB) {
        process.destroyForcibly();
      } else {
        process.destroy();
      }
      process.waitFor();
    }
    FileSystemUtils.deleteRecursively(folder);
  }

  private Process run(String command) throws IOException {
    String programs =
        Objects.requireNonNull(
            System.getProperty("stores.bin"),
            "Run '.ci/run stores', or name the folder of the servers' programs in -Dstores.bin.");
    List<String> words = new ArrayList<>();
    for (String word : command.replace("PORT", Integer.toString(port)).split(" ", 0)) {
      words.add(word.replace("DATA", folder.resolve("data").toString()));
    }
    words.set(0, Path.of(programs, words.get(0)).toAbsolutePath().toString());
    if (asRoot) {
      words.addAll(
          0, List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
    }
    return new ProcessBuilder(words)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }
}
