package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What was read of a configuration file.
 *
 * @param documents the documents that hold anything, in order; a document that cannot be read is
 *     left out as a whole
 * @param notices what could not be read and what is odd, in order
 * @param refusals those of the notices that name a limit of eoslint; the text there may be valid
 */
public record ConfigFile(
    List<ConfigDocument> documents, List<Notice> notices, List<Notice> refusals) {

  /** Keeps copies of the lists. */
  public ConfigFile {
    documents = List.copyOf(documents);
    notices = List.copyOf(notices);
    refusals = List.copyOf(refusals);
  }

  /** Creates a file that is within the limits. */
  public ConfigFile(List<ConfigDocument> documents, List<Notice> notices) {
    this(documents, notices, List.of());
  }

  /** Returns this file with each value changed. */
  public ConfigFile mapValues(UnaryOperator<String> mapping) {
    return new ConfigFile(
        documents.stream()
            .map(each -> each.map(entry -> entry.withValue(mapping.apply(entry.value()))))
            .toList(),
        notices,
        refusals);
  }

  /** Returns this file with the entries of each document replaced. */
  public ConfigFile mapEntries(UnaryOperator<List<ConfigEntry>> mapping) {
    return new ConfigFile(
        documents.stream()
            .map(each ->
                new ConfigDocument(each.path(), each.index(), mapping.apply(each.entries())))
            .toList(),
        notices,
        refusals);
  }

  /** Returns the same content as that of another path. Its entries keep their places. */
  public ConfigFile renamed(String path) {
    return new ConfigFile(
        documents.stream()
            .map(each -> new ConfigDocument(path, each.index(), each.entries()))
            .toList(),
        notices,
        refusals);
  }

  /** Returns the same content at other places, for a text that was cut out of a larger one. */
  public ConfigFile mapSites(UnaryOperator<Site> mapping) {
    UnaryOperator<Notice> moved =
        notice ->
            new Notice(
                notice.level(), mapping.apply(notice.site()), notice.message(), notice.isFault());
    return new ConfigFile(
        documents.stream().map(each -> each.map(entry -> entry.mapSites(mapping))).toList(),
        notices.stream().map(moved).toList(),
        refusals.stream().map(moved).toList());
  }

  /** Returns whether nothing of the file is missing in {@link #documents()}. */
  public boolean complete() {
    return notices.stream().noneMatch(notice -> notice.level() == Notice.Level.INCOMPLETE);
  }

  /** Returns the entries of all its documents. */
  public Stream<ConfigEntry> entries() {
    return documents.stream().flatMap(document -> document.entries().stream());
  }
}
