package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the maps of other repositories say of their clients, indexed by topic and id. */
public final class Peers {

  /** There are none. */
  public static final Peers NONE = new Peers(List.of());

  private final List<Peer> all;
  private final Map<String, List<Fact<Service.Write>>> writes = new HashMap<>();
  private final Map<String, List<Fact<Service.Read>>> reads = new HashMap<>();
  private final Map<String, List<Fact<Service.Id>>> ids = new HashMap<>();

  /**
   * Another repository.
   *
   * @param name unique among the peers
   * @param file its map, relative to the root; it may lie outside
   * @param lines for a place in its sources, the line of the map that names it
   * @param complete whether all its files were analyzed
   */
  public record Peer(
      String name,
      String file,
      List<Service> services,
      Map<Site, Integer> lines,
      boolean complete) {

    /** Copies the collections. */
    public Peer {
      services = List.copyOf(services);
      lines = Map.copyOf(lines);
    }

    /** Returns what messages call one of its services. */
    public String nameOf(Service service) {
      String module = Folders.name(service.module());
      return module.isEmpty() || module.equals(name) ? name : name + "/" + module;
    }
  }

  /**
   * Something that a service of a peer does.
   *
   * @param service its name for messages
   * @param source the file and line in the peer's repository
   * @param site the place in the peer's map, which unlike its source can be opened here
   */
  public record Fact<T>(T what, String service, boolean deployed, String source, Site site) {

    /** Returns the label of {@link #site}, where {@code deed} is what the service does. */
    public String label(String deed) {
      return "'%s' %s, at %s".formatted(service, deed, source);
    }
  }

  /** Indexes the peers, whose order decides which of them a message names first. */
  public Peers(List<Peer> peers) {
    this.all = List.copyOf(peers);
    for (Peer peer : all) {
      for (Service service : peer.services()) {
        service.writes().stream()
            .filter(write -> write.transactional() && write.naming() != Service.Naming.OPEN)
            .forEach(write -> add(writes, write.topic(), fact(write, write.site(), service, peer)));
        service.reads().stream()
            .filter(read ->
                read.isolation() == Service.Isolation.READ_UNCOMMITTED
                    && read.naming() != Service.Naming.OPEN)
            .forEach(read -> add(reads, read.topic(), fact(read, read.site(), service, peer)));
        service.ids().forEach(id -> add(ids, id.text(), fact(id, id.site(), service, peer)));
      }
    }
  }

  private static <T> Fact<T> fact(T what, Site source, Service service, Peer peer) {
    int line = peer.lines().getOrDefault(source, 1);
    return new Fact<>(
        what,
        peer.nameOf(service),
        service.deployed(),
        source.file() + ":" + source.startLine(),
        new Site(peer.file(), line, 1, line, 1));
  }

  private static <T> void add(Map<String, List<T>> index, String key, T item) {
    index.computeIfAbsent(key, first -> new ArrayList<>()).add(item);
  }

  /** Returns the peers. */
  public List<Peer> all() {
    return all;
  }

  /** Returns whether a place is in the map of a peer. */
  public boolean contain(Site site) {
    return all.stream().anyMatch(peer -> peer.file().equals(site.file()));
  }

  /** Returns who writes a topic in transactions, on what can be the cluster of {@code servers}. */
  public Stream<Fact<Service.Write>> writingInTransactions(String topic, Servers servers) {
    return writes.getOrDefault(topic, List.of()).stream()
        .filter(write -> !write.what().servers().differFrom(servers));
  }

  /**
   * Returns who reads the aborted records of a topic, on what can be the cluster of {@code
   * servers}.
   */
  public Stream<Fact<Service.Read>> readingUncommitted(String topic, Servers servers) {
    return reads.getOrDefault(topic, List.of()).stream()
        .filter(read -> !read.what().servers().differFrom(servers));
  }

  /** Returns who has the same transactional id. */
  public Stream<Fact<Service.Id>> sharing(Service.Id id) {
    return ids.getOrDefault(id.text(), List.of()).stream()
        .filter(other -> other.what().collidesWith(id));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Peers that && all.equals(that.all);
  }

  @Override
  public int hashCode() {
    return all.hashCode();
  }
}
