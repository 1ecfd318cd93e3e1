package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.library.Organizations;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bytecode that one analysis of a unit may read from jars. A class counts when it is first
 * asked for, whether it is decompiled, cached or has a source, so the result is the same on any
 * machine.
 *
 * <p>Past the budget the analysis is abandoned, to be repeated without a jar. With half a jar, a
 * call could miss one of its implementations, and the verdict would not show it.
 */
final class LibraryBudget {

  /** The jars that share an allowance. */
  enum Share {
    KAFKA(2_048),
    OWN_ORGANIZATION(1_024),
    OTHER(384);

    final int kibibytes;

    Share(int kibibytes) {
      this.kibibytes = kibibytes;
    }
  }

  /**
   * An allowance that was used up. Jars are given by their paths in the tree.
   *
   * @param heaviest the jar that took most of it, followed by its relatives if it is a third
   *     party's
   * @param jars all that share it
   */
  record Overrun(Share share, List<String> heaviest, List<String> jars) {}

  /** Unwinds the analysis, past the guards that turn a fault into a notice. */
  static final class Spent extends CancellationException {
    private static final long serialVersionUID = 1L;
  }

  private final SourceTree tree;
  private final Map<String, Share> shares = new TreeMap<>();
  private final Map<String, Set<String>> makers = new HashMap<>();
  private final Set<String> counted = new HashSet<>();
  private final Map<String, Long> byJar = new HashMap<>();
  private final Map<Share, Long> byShare = new EnumMap<>(Share.class);
  private Optional<Overrun> overrun = Optional.empty();

  LibraryBudget(SourceTree tree) {
    this.tree = tree;
    tree.files().stream()
        .filter(SourceFile::isInLibrary)
        .collect(Collectors.groupingBy(file -> file.jar().orElseThrow()))
        .forEach(this::add);
  }

  private void add(String jar, List<SourceFile> files) {
    Set<String> organizations =
        files.stream()
            .filter(file -> tree.bytecodeOf(file).size() > 0)
            .flatMap(file -> file.packageInLibrary().stream())
            .distinct()
            .map(Organizations::of)
            .collect(Collectors.toSet());
    makers.put(jar, organizations);
    if (files.stream().anyMatch(file -> tree.bytecodeOf(file).mentionsKafka())) {
      shares.put(jar, Share.KAFKA);
    } else {
      shares.put(
          jar, organizations.stream().anyMatch(this::isOwn) ? Share.OWN_ORGANIZATION : Share.OTHER);
    }
  }

  private boolean isOwn(String organization) {
    return tree.files().stream()
        .anyMatch(file -> !file.isInLibrary() && Organizations.owns(organization, file.path()));
  }

  /**
   * The rest of an SDK leads nowhere without its main jar, and would only cost another analysis.
   */
  private List<String> withRelatives(String jar, List<String> among) {
    Set<String> own = makers.getOrDefault(jar, Set.of());
    return Stream.concat(
            Stream.of(jar),
            among.stream()
                .filter(other -> !Collections.disjoint(own, makers.getOrDefault(other, Set.of()))))
        .distinct()
        .toList();
  }

  /**
   * Counts a file that is about to be read.
   *
   * @throws Spent from the first file on that an allowance does not cover
   */
  synchronized void charge(SourceFile file) {
    count(file);
    if (overrun.isPresent()) {
      throw new Spent();
    }
  }

  synchronized void count(SourceFile file) {
    if (overrun.isEmpty() && file.isInLibrary() && counted.add(file.path())) {
      String jar = file.jar().orElseThrow();
      Share share = shares.getOrDefault(jar, Share.OTHER);
      long size = tree.bytecodeOf(file).size();
      byJar.merge(jar, size, Long::sum);
      if (byShare.merge(share, size, Long::sum) > share.kibibytes * 1024L) {
        List<String> jars =
            shares.keySet().stream().filter(each -> shares.get(each) == share).toList();
        overrun =
            jars.stream()
                .max(Comparator.comparing(each -> byJar.getOrDefault(each, 0L)))
                .map(heaviest ->
                    new Overrun(
                        share,
                        share == Share.OTHER ? withRelatives(heaviest, jars) : List.of(heaviest),
                        jars));
      }
    }
  }

  synchronized Optional<Overrun> overrun() {
    return overrun;
  }
}
