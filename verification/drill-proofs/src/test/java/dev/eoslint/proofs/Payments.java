package dev.eoslint.proofs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** A payment gateway on loopback, which charges once for each idempotency key. */
final class Payments implements AutoCloseable {
  private final HttpServer server;
  private final List<String> charges = new CopyOnWriteArrayList<>();
  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final AtomicInteger refused = new AtomicInteger();
  private volatile boolean down;
  private volatile Duration latency = Duration.ZERO;

  Payments() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange request) throws IOException {
    boolean refuses = down;
    String key = request.getRequestHeaders().getFirst("Idempotency-Key");
    if (refuses) {
      refused.incrementAndGet();
    } else if (key == null || keys.add(key)) {
      LockSupport.parkNanos(latency.toNanos());
      charges.add(request.getRequestURI().getPath().substring(1));
    }
    request.sendResponseHeaders(refuses ? 503 : 204, -1);
    request.close();
  }

  String url() {
    return "http://localhost:" + server.getAddress().getPort() + "/";
  }

  List<String> charges() {
    return List.copyOf(charges);
  }

  int refusedCalls() {
    return refused.get();
  }

  void goDown() {
    down = true;
  }

  void comeBack() {
    down = false;
  }

  void answerAfter(Duration delay) {
    latency = delay;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
