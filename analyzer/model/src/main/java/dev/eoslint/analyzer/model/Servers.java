package dev.eoslint.analyzer.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The brokers that a client names. It needs to name only some of its cluster, so different lists
 * can mean the same cluster.
 *
 * @param addresses hosts with their ports; empty if they are not known
 */
public record Servers(List<String> addresses) {

  /** They can be those of any cluster. */
  public static final Servers UNKNOWN = new Servers(List.of());

  private static final String KEY = "bootstrap.servers";
  private static final Set<String> LOOPBACK =
      Set.of("localhost", "127.0.0.1", "0.0.0.0", "host.docker.internal");

  /** Sorts the addresses. */
  public Servers {
    addresses = addresses.stream().distinct().sorted().toList();
  }

  /** Returns those of a value of {@code bootstrap.servers}. */
  public static Servers parse(String text) {
    return new Servers(
        Stream.of(text.split(",", -1))
            .map(server -> server.strip().toLowerCase(Locale.ROOT).replaceFirst("^[a-z_]+://", ""))
            .filter(server -> !host(server).isEmpty())
            .toList());
  }

  /** Returns all that a client can have in production; unknown unless each of them is certain. */
  public static Servers of(Client client) {
    List<String> texts = new ArrayList<>();
    for (ClientConfig config : Environments.inProduction(client, KEY)) {
      Optional<String> text =
          config
              .lastSetting(KEY)
              .filter(setting -> !setting.conditional())
              .flatMap(setting -> setting.value().text());
      if (text.isEmpty()) {
        return UNKNOWN;
      }
      texts.add(text.get());
    }
    return parse(String.join(",", texts));
  }

  /** Returns whether the two name hosts that have nothing in common. */
  public boolean differFrom(Servers other) {
    return areKnownWith(other)
        && addresses.stream()
            .allMatch(one ->
                other.addresses.stream()
                    .noneMatch(another -> perhapsSame(host(one), host(another))));
  }

  /** Returns whether both are known and have no address in common. */
  public boolean shareNoneWith(Servers other) {
    return areKnownWith(other) && Collections.disjoint(addresses, other.addresses);
  }

  /** Returns whether both name one broker that is not on the machine of the client. */
  public boolean shareRemoteWith(Servers other) {
    return addresses.stream()
        .anyMatch(each -> other.addresses.contains(each) && !LOOPBACK.contains(host(each)));
  }

  private boolean areKnownWith(Servers other) {
    return !addresses.isEmpty() && !other.addresses.isEmpty();
  }

  private static String host(String address) {
    return address.replaceFirst(":\\d*$", "");
  }

  /**
   * Brokers of one cluster are numbered, a host has short and long names, and an address says
   * nothing of the name of its host.
   */
  private static boolean perhapsSame(String left, String right) {
    return !isName(left)
        || !isName(right)
        || withoutNumbers(left).equals(withoutNumbers(right))
        || left.startsWith(right + ".")
        || right.startsWith(left + ".");
  }

  private static boolean isName(String host) {
    return host.matches("[0-9._-]*+[a-z][a-z0-9._-]*+") && !LOOPBACK.contains(host);
  }

  private static String withoutNumbers(String host) {
    return host.replaceAll("\\d+", "").replaceAll("[-_]+", "-");
  }
}
