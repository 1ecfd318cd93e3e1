package dev.eoslint.analyzer.lint.peer;

import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.verdict.Organization;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A repository among its peers: what it tells them, and what they have told it. */
public final class Neighborhood {

  /** Nothing is known. */
  public static final Neighborhood NONE =
      new Neighborhood(
          Optional.empty(),
          List::of,
          PeerFiles.NONE,
          () -> {
            throw new IllegalStateException("There is no map to recognize.");
          });

  private static final int LONGEST_NAME = 80;

  private final Optional<String> project;
  private final Deferred<List<Service>> services;
  private final Peers peers;
  private final Map<String, List<PipelineVerdict>> pipelines = new HashMap<>();
  private final List<Path> locations = new ArrayList<>();
  private final List<Notice> notices;

  /**
   * Takes the maps of other repositories from {@code files}.
   *
   * @param own is asked only if there are maps
   */
  public Neighborhood(
      Optional<String> project,
      Supplier<List<Service>> services,
      PeerFiles files,
      Supplier<OwnMap> own) {
    this.project = project;
    this.services = new Deferred<>(services);
    this.notices = new ArrayList<>(files.notices());
    Deferred<OwnMap> ownMap = new Deferred<>(own);
    Set<List<?>> seen = new HashSet<>();
    List<Peers.Peer> found = new ArrayList<>();
    for (PeerFiles.Loaded file : files.maps()) {
      PeerMap map = file.map();
      if (ownMap.get().is(file)) {
        // Every shared folder has one. It is worth a word only if no name in the build shows it.
        if (!map.project().equals(project)
            || project.map(OwnMap::nameIn).filter(OwnMap::isTelling).isEmpty()) {
          note(file, "This is taken for a map of this repository, and so is not a peer.");
        }
      } else if (seen.add(List.of(map.project(), map.services(), map.pipelines()))) {
        String name = nameOf(file);
        pipelines.put(name, map.pipelines());
        locations.add(file.location());
        found.add(new Peers.Peer(name, file.shown(), map.services(), map.lines(), map.complete()));
        if (!map.complete()) {
          note(file, "The analysis that wrote this map was incomplete, so clients may be missing.");
        }
      }
    }
    found.sort(Comparator.comparing(Peers.Peer::name));
    this.peers = new Peers(found);
  }

  private void note(PeerFiles.Loaded file, String message) {
    notices.add(new Notice(Notice.Level.NOTE, Site.startOf(file.shown()), message));
  }

  /** The name of its build, unless that says nothing or another peer has it. */
  private String nameOf(PeerFiles.Loaded file) {
    String stem = shortened(JsonNode.printable(OwnMap.stem(file.location())));
    String name =
        file.map()
            .project()
            .map(OwnMap::nameIn)
            .map(each -> shortened(each.replaceFirst("-parent$", "")))
            .filter(OwnMap::isTelling)
            .filter(each -> !pipelines.containsKey(each))
            .orElse(stem);
    for (int number = 2; pipelines.containsKey(name); number++) {
      name = stem + "#" + number;
    }
    return name;
  }

  private static String shortened(String name) {
    return name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) + "…" : name;
  }

  /** Returns the group and name in this repository's build, by which it recognizes its map. */
  public Optional<String> project() {
    return project;
  }

  /** Returns what peers need to know of this repository. */
  public List<Service> services() {
    return services.get();
  }

  /** Returns the other repositories, in the order of their names. */
  public Peers peers() {
    return peers;
  }

  /** Returns the absolute paths of their maps. */
  public List<Path> locations() {
    return List.copyOf(locations);
  }

  /** Returns which files could not be used, and which were left out. */
  public List<Notice> notices() {
    return List.copyOf(notices);
  }

  /** Returns {@code own} with the pipelines of the peers, and the routes through all of them. */
  public GuaranteeMap around(GuaranteeMap own) {
    return peers.all().isEmpty()
        ? own
        : new Organization(services(), peers).map(own.pipelines(), pipelines);
  }
}
