package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders the configuration files in a ConfigMap of a chart. */
record RenderedFiles(HelmTemplate template, ConfigurationFiles files) {
  private static final Pattern OUTPUT_LINE =
      Pattern.compile(
          "(?m)^[ \\t]*+(\\{\\{-?+\\s*+(?!/\\*|\\$\\w++\\s*+:?=|(?:if|else|end|with)\\b).*)$");
  private static final Pattern FILE =
      Pattern.compile("\\.Files\\.Get\\s++(\"[^\"]++\"|\\$?\\.[\\w.]++)");
  private static final Pattern VALUE =
      Pattern.compile("\\{\\{-?\\s*+(?:tpl\\s++)?(\\$?\\.[\\w.]*+)(?:\\s++[.$])?\\s*+[|}-]");

  /** Returns the file that is the value of {@code entry}; an incomplete one if it is computed. */
  ConfigFile of(ConfigEntry entry) {
    if (!entry.site().file().equals(template.text().path())) {
      return files.embedded(entry.key(), entry);
    }
    SourceText text =
        entry.style() == ValueStyle.BLOCK
            ? EmbeddedFile.blockOf(entry, template.text())
            : new SourceText(entry.site().file(), entry.value());
    ConfigFile written = rendered(EmbeddedFile.read(entry.key(), entry, template.text()));
    List<ConfigDocument> documents = new ArrayList<>(written.documents());
    List<Notice> notices = new ArrayList<>(written.notices());
    for (MatchResult output : OUTPUT_LINE.matcher(text.content()).results().toList()) {
      Site place =
          entry.style() == ValueStyle.BLOCK
              ? text.site(output.start(), output.start())
              : entry.keySite();
      if (template.presence(place) != EntryValues.Presence.ABSENT) {
        ConfigFile part =
            included(entry.key(), output.group(1), place)
                .orElseGet(() ->
                    new ConfigFile(
                        List.of(),
                        List.of(
                            new Notice(
                                Notice.Level.INCOMPLETE, place, "This action is not rendered."))));
        documents.addAll(part.documents());
        notices.addAll(part.notices());
      }
    }
    return new ConfigFile(documents, notices);
  }

  private Optional<ConfigFile> included(String name, String action, Site place) {
    Matcher path = FILE.matcher(action);
    if (path.find()) {
      String chart = place.file().substring(0, place.file().lastIndexOf("templates/"));
      return Optional.of(path.group(1))
          .flatMap(named ->
              named.startsWith("\"")
                  ? Optional.of(named.replace("\"", ""))
                  : template.values().find(template.absolute(named, place)).flatMap(Value::text))
          .flatMap(named -> files.file(chart + named))
          .flatMap(file ->
              files
                  .read(file)
                  .map(
                      new RenderedFiles(
                              new HelmTemplate(files.text(file), template.values()), files)
                          ::rendered));
    }
    return valueOf(action, place).map(value -> rendered(files.embedded(name, value)));
  }

  private Optional<ConfigEntry> valueOf(String action, Site place) {
    return Optional.of(VALUE.matcher(action))
        .filter(Matcher::lookingAt)
        .flatMap(name ->
            template.values().at(template.absolute(name.group(1), place)).stream()
                .filter(value -> value.key().isEmpty())
                .findFirst());
  }

  private ConfigFile rendered(ConfigFile written) {
    return written.mapEntries(entries ->
        new CopiedValues(template)
            .addedTo(entries).stream()
                .filter(entry ->
                    !entry.key().startsWith("{{")
                        && template.presence(entry) != EntryValues.Presence.ABSENT)
                .map(this::filled)
                .toList());
  }

  /** An action that is left in a value makes it unknown. */
  private ConfigEntry filled(ConfigEntry entry) {
    if (template.presence(entry) == EntryValues.Presence.UNKNOWN) {
      return entry.withValue("{{ if }}");
    }
    Optional<ConfigEntry> whole =
        Optional.of(entry.value())
            .filter(HelmTemplate.ACTION.asMatchPredicate())
            .flatMap(action -> valueOf(action, entry.keySite()));
    return whole
        .orElse(entry)
        .withKey(entry.key())
        .withValue(template.filled(entry, action -> action));
  }
}
