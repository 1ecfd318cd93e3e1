package dev.eoslint.drills;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps a drill away from shared clusters, whose offsets it would move. */
final class Loopback {
  /** Containers put the listener's name in front, as in {@code PLAINTEXT://localhost:9092}. */
  private static final Pattern ADDRESS = Pattern.compile("(?:[\\w-]+://)?\\[?([\\w.:%-]+)]?:\\d+");

  private Loopback() {}

  /** Refuses a value of {@code bootstrap.servers} unless all its hosts are on loopback. */
  static void requireServers(String servers) {
    for (String server : servers.split(",", -1)) {
      Matcher address = ADDRESS.matcher(server.strip());
      if (!address.matches()) {
        throw new IllegalArgumentException(
            "The broker '%s' is not of the form host:port.".formatted(server));
      }
      requireHost(address.group(1));
    }
  }

  static void requireHost(String host) {
    if (!includes(host)) {
      throw new IllegalArgumentException(
          "The broker '%s' is not on loopback. If it only serves tests, call allowRemoteBroker()."
              .formatted(host));
    }
  }

  private static boolean includes(String host) {
    try {
      return Stream.of(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException unknown) {
      return false;
    }
  }
}
