package dev.eoslint.oracle.runner;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An HTTP service that honors idempotency keys, for each path on its own. */
final class RemoteService {

  static final String KEY_HEADER = "Idempotency-Key";

  private final Set<String> keys = new HashSet<>();
  private final Map<String, List<String>> bodies = new HashMap<>();

  /** Takes a request as a step, and returns the status of the response. */
  int post(Life life, URI uri, Optional<String> key, String body) throws IOException {
    String path = uri.getPath();
    Fault.Kind kind =
        life.begin(
            "POST " + body + " to " + path,
            Fault.Kind.FAILS,
            Fault.Kind.TAKES_EFFECT_AND_FAILS,
            Fault.Kind.ERROR_STATUS);
    if (kind == Fault.Kind.ERROR_STATUS) {
      return 503;
    }
    if (kind != Fault.Kind.FAILS && (key.isEmpty() || keys.add(path + " " + key.get()))) {
      bodies.computeIfAbsent(path, absent -> new ArrayList<>()).add(body);
    }
    life.end(kind);
    if (kind != Fault.Kind.NONE) {
      throw new IOException("Connection reset");
    }
    return 200;
  }

  List<String> received(String name) {
    return List.copyOf(bodies.getOrDefault("/" + name, List.of()));
  }
}
