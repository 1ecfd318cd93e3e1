package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.infra.workload.ContainerVariables;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Notice;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The manifest of a ConfigMap or a Secret. */
record ConfigMap(ManifestView manifest) {
  static final String KIND = "ConfigMap";
  static final String SECRET = "Secret";

  private static final String DATA = "data.";
  private static final Pattern CHOOSES_FILES =
      Pattern.compile("(?i)spring[._](?:profiles|config)[._]");
  private static final Pattern ENCODING = Pattern.compile("\\|\\s*b64enc");

  /** How a workload refers to one. In a chart, the name is still a template. */
  record Reference(String kind, String name) {}

  Reference reference() {
    return new Reference(
        manifest.written("kind").orElse(""), manifest.written("metadata.name").orElse(""));
  }

  String path() {
    return manifest.site("kind").map(Site::file).orElse("");
  }

  /** Returns its entries by their keys. Each entry's own key still tells its section. */
  Map<String, ConfigEntry> data() {
    Map<String, ConfigEntry> data = new LinkedHashMap<>();
    for (ConfigEntry entry : manifest.entries()) {
      Stream.of(DATA, "stringData.", KubernetesReader.GENERATED_FILES)
          .filter(entry.key()::startsWith)
          .forEach(section -> data.put(entry.key().substring(section.length()), entry));
    }
    return data;
  }

  /**
   * Reports quote values, so of a Secret's variables only those that decide a guarantee are read.
   */
  void setVariable(String name, ConfigEntry entry, ContainerVariables variables) {
    decoded(entry)
        .filter(text ->
            !isGenerated(entry)
                && (!isSecret() || decidesGuarantee(name) || decidesGuarantee(text.value())))
        .ifPresentOrElse(
            text -> variables.setAsWritten(name, text, manifest),
            () -> variables.setPerhaps(name, Value.unknown(entry.site())));
  }

  /** Returns an entry as the file {@code name}; an incomplete one if its text is not at hand. */
  ConfigFile file(String name, ConfigEntry entry, ConfigurationFiles files) {
    Optional<ConfigFile> content =
        isGenerated(entry)
            ? files.file(entry.value()).flatMap(files::read)
            : decoded(entry).map(text -> manifest.file(text.withKey(name), files));
    return content
        .map(file -> file.mapValues(Placeholders::outsideOfPod))
        .orElseGet(() ->
            new ConfigFile(
                List.of(),
                List.of(
                    new Notice(
                        Notice.Level.INCOMPLETE, entry.site(), "This file cannot be read."))));
  }

  private static boolean decidesGuarantee(String text) {
    return LibraryName.GUARANTEE_KEY.matches(text) || CHOOSES_FILES.matcher(text).find();
  }

  private boolean isSecret() {
    return reference().kind().equals(SECRET);
  }

  private static boolean isGenerated(ConfigEntry entry) {
    return entry.key().startsWith(KubernetesReader.GENERATED_FILES);
  }

  private Optional<ConfigEntry> decoded(ConfigEntry entry) {
    if (!isSecret() || !entry.key().startsWith(DATA)) {
      return Optional.of(entry);
    } else if (ENCODING.matcher(entry.value()).find()) {
      return Optional.of(entry.withValue(ENCODING.matcher(entry.value()).replaceAll("")));
    }
    try {
      String text =
          new String(
              Base64.getDecoder().decode(entry.value().replaceAll("\\s", "")),
              StandardCharsets.UTF_8);
      return Optional.of(
          new ConfigEntry(
              entry.key(), text, entry.keySite(), entry.valueSite(), ValueStyle.QUOTED));
    } catch (IllegalArgumentException encryptedOrTemplate) {
      return Optional.empty();
    }
  }
}
