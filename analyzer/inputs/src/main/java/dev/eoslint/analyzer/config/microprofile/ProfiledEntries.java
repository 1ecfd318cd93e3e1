package dev.eoslint.analyzer.config.microprofile;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The entries of an application's files by profile, so that a profile reads only its own. */
final class ProfiledEntries {

  private final List<Entry> plain = new ArrayList<>();
  private final Map<String, List<Entry>> byProfile = new HashMap<>();
  private final Map<String, List<Entry>> plainOfProfileFiles = new HashMap<>();
  private final Map<String, Site> firstMentions = new HashMap<>();
  private int count;

  /**
   * An entry with what decides its precedence.
   *
   * @param source the position of its document among all, the weakest first
   * @param position its position among all entries
   */
  private record Entry(
      ConfigEntry entry, String name, Optional<String> fileProfile, int source, int position) {}

  /** An entry that holds; {@code rank} is 0 for a plain key, and more for later active profiles. */
  private record Ranked(Entry entry, int rank) {}

  private record Source(ConfigSourceFile file, String path, List<ConfigEntry> entries) {}

  ProfiledEntries(List<ConfigFile> files) {
    List<Source> sources =
        files.stream()
            .flatMap(file -> file.documents().stream())
            .flatMap(document ->
                ConfigSourceFile.of(document.path())
                    .map(file -> new Source(file, document.path(), document.entries()))
                    .stream())
            .sorted(Comparator.comparingInt(source -> source.file().ordinal()))
            .toList();
    for (int index = 0; index < sources.size(); index++) {
      add(sources.get(index), index);
    }
  }

  private void add(Source source, int index) {
    Optional<String> fileProfile = source.file().profile();
    fileProfile.ifPresent(
        profile -> firstMentions.putIfAbsent(profile, Site.startOf(source.path())));
    for (ConfigEntry written : source.entries()) {
      ProfiledKey key = ProfiledKey.of(written.key());
      Entry entry = new Entry(written, key.name(), fileProfile, index, count++);
      if (key.profiles().isEmpty()) {
        fileProfile
            .map(profile -> plainOfProfileFiles.computeIfAbsent(profile, any -> new ArrayList<>()))
            .orElse(plain)
            .add(entry);
      }
      for (String profile : key.profiles()) {
        byProfile.computeIfAbsent(profile, any -> new ArrayList<>()).add(entry);
        firstMentions.putIfAbsent(profile, written.keySite());
      }
    }
  }

  /** Returns the profiles that a key or the name of a file mentions, with the first such place. */
  Map<String, Site> profiles() {
    return Map.copyOf(firstMentions);
  }

  /** Returns how many entries belong to a profile. */
  int sizeOf(String profile) {
    return byProfile.getOrDefault(profile, List.of()).size()
        + plainOfProfileFiles.getOrDefault(profile, List.of()).size();
  }

  /** Returns how many entries are read for these active profiles. */
  long sizeWith(List<String> active) {
    return plain.size() + active.stream().distinct().mapToLong(this::sizeOf).sum();
  }

  /**
   * Returns the entry that wins for each name. A key of a profile beats a plain key of its own
   * source, but not that of a higher source.
   */
  Map<String, ConfigEntry> winners(List<String> active) {
    Set<String> activeSet = Set.copyOf(active);
    List<Ranked> holding = new ArrayList<>();
    plain.forEach(entry -> holding.add(new Ranked(entry, 0)));
    int rank = 0;
    for (String profile : active.stream().distinct().toList()) {
      rank++;
      plainOfProfileFiles
          .getOrDefault(profile, List.of())
          .forEach(entry -> holding.add(new Ranked(entry, 0)));
      for (Entry entry : byProfile.getOrDefault(profile, List.of())) {
        if (entry.fileProfile().map(activeSet::contains).orElse(true)) {
          holding.add(new Ranked(entry, rank));
        }
      }
    }
    holding.sort(
        Comparator.<Ranked>comparingInt(each -> each.entry().source())
            .thenComparingInt(Ranked::rank)
            .thenComparingInt(each -> each.entry().position()));
    Map<String, ConfigEntry> winners = new HashMap<>();
    holding.forEach(each -> winners.put(each.entry().name(), each.entry().entry()));
    return winners;
  }
}
