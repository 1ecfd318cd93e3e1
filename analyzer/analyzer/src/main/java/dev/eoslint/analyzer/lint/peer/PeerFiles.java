package dev.eoslint.analyzer.lint.peer;

import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/** The files of the {@code peers} setting, as they were at the start of a run. */
public final class PeerFiles {

  /** There are none. */
  public static final PeerFiles NONE = new PeerFiles();

  private static final int MAXIMAL_SIZE = 32 << 20;

  private final Map<Path, Parsed> parsed = new LinkedHashMap<>();
  private final List<Loaded> maps = new ArrayList<>();
  private final List<Notice> notices = new ArrayList<>();
  private final List<String> inRoot = new ArrayList<>();

  private record Parsed(long checksum, Optional<PeerMap> map) {}

  /** A map, where {@code shown} is its path from the root. */
  record Loaded(Path location, String shown, PeerMap map) {}

  private PeerFiles() {}

  /** Reads the files. Those that have not changed since {@code earlier} are not parsed again. */
  public static PeerFiles read(
      Path root, Path home, List<RuntimeFacts.PeerEntry> entries, PeerFiles earlier) {
    PeerFiles files = new PeerFiles();
    Set<Path> seen = new HashSet<>();
    for (RuntimeFacts.PeerEntry entry : entries) {
      List<Path> found = PeerPaths.find(root, entry);
      Path start = PeerPaths.start(root, entry);
      boolean single = PeerPaths.isSingle(root, entry);
      if (found.isEmpty() && !(single && OwnMap.isNamedAsOwn(start, home))) {
        // A shared folder is empty until the first repository has written its map.
        files.notices.add(
            Disk.isDirectory(start)
                ? new Notice(
                    Notice.Level.NOTE,
                    entry.site(),
                    "No map of a peer matches '%s'.".formatted(entry.path()))
                : new Notice(
                    Notice.Level.INCOMPLETE,
                    entry.site(),
                    "The peer '%s' does not exist. Its path is relative to the settings file."
                        .formatted(entry.path())));
      }
      for (Path file : found) {
        if (seen.add(file)) {
          files.add(file, shown(root, file), single, home, earlier);
        }
      }
    }
    return files;
  }

  private void add(Path file, String shown, boolean single, Path home, PeerFiles earlier) {
    try {
      byte[] content = content(file);
      // The shell empties the file of 'eoslint map > FILE' before the run starts.
      if (content.length > 0 || !OwnMap.isNamedAsOwn(file, home)) {
        Optional<PeerMap> map = parse(file, content, earlier);
        if (map.isEmpty() && single) {
          throw new DamagedMapException(
              1, "This peer is not a map. Write one with 'eoslint map --format json'.");
        } else if (map.isEmpty()) {
          notices.add(
              new Notice(
                  Notice.Level.NOTE, Site.startOf(shown), "This is not a map, and so not a peer."));
          return;
        }
        maps.add(new Loaded(file, shown, map.get()));
      }
    } catch (DamagedMapException damaged) {
      notices.add(damaged.in(shown));
    }
    if (!shown.startsWith("../")) {
      inRoot.add(shown);
    }
  }

  private Optional<PeerMap> parse(Path file, byte[] content, PeerFiles earlier) {
    CRC32C checksum = new CRC32C();
    checksum.update(content);
    Parsed known = earlier.parsed.get(file);
    if (known == null || known.checksum() != checksum.getValue()) {
      known = new Parsed(checksum.getValue(), MapReader.read(content));
    }
    parsed.put(file, known);
    return known.map();
  }

  private static byte[] content(Path file) {
    if (!Disk.isRegularFile(file)) {
      throw new DamagedMapException(1, "The map of this peer is not a regular file.");
    }
    try {
      if (Disk.size(file) > MAXIMAL_SIZE) {
        throw new DamagedMapException(
            1,
            "The map of this peer exceeds the limit of %s MiB. Write one map per service."
                .formatted(MAXIMAL_SIZE >> 20));
      }
      return Disk.readAllBytes(file);
    } catch (IOException unreadable) {
      throw new DamagedMapException(
          1, "The map of this peer cannot be read: " + AtomicFiles.reason(unreadable) + ".");
    }
  }

  private static String shown(Path root, Path file) {
    boolean sameDrive = Objects.equals(root.getRoot(), file.getRoot());
    return FileNames.toString(sameDrive ? root.relativize(file) : file)
        .replace(file.getFileSystem().getSeparator(), "/");
  }

  /** Returns the paths of the maps in the root, which are not the application's configuration. */
  public List<String> inRoot() {
    return List.copyOf(inRoot);
  }

  /** Returns the files that were read; {@link #notices} tells of the others. */
  public List<Path> locations() {
    return List.copyOf(parsed.keySet());
  }

  List<Loaded> maps() {
    return maps;
  }

  /** Returns which files could not be used. */
  public List<Notice> notices() {
    return List.copyOf(notices);
  }
}
