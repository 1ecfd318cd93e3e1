package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ExternalTopic;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the settings that state what the sources cannot show. */
final class RuntimeSettings {

  /** Source: {@code org.apache.kafka.common.internals.Topic}. A star makes it a pattern. */
  static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._*-]{1,249}");

  /** A single profile, neither a list nor an expression. */
  static final Pattern PROFILE = Pattern.compile("[^\\s,&|!()]+");

  /** No URL, and no character that Windows forbids in a path. */
  private static final Pattern PATH = Pattern.compile("(?:[A-Za-z]:(?!//))?[^\\p{Cntrl}<>|\":]+");

  /** What precedes a file in a list item such as {@code - prod: [ops/prod.yml]}. */
  private static final Pattern ENVIRONMENT = Pattern.compile("\\[\\d+]\\.([\\w-]+)(?=\\[)");

  private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,8}");

  private final SettingsSyntax syntax;
  private final Map<String, RuntimeFacts.Instances> instances = new LinkedHashMap<>();
  private final List<RuntimeFacts.Profile> profiles = new ArrayList<>();
  private final List<ExternalTopic> topics = new ArrayList<>();
  private final List<RuntimeFacts.PeerEntry> peers = new ArrayList<>();
  private final List<RuntimeFacts.Configuration> configuration = new ArrayList<>();

  RuntimeSettings(SettingsSyntax syntax) {
    this.syntax = syntax;
  }

  void readInstances(String rest, ConfigEntry entry) {
    Optional<String> folder = Folders.resolve("", rest.isEmpty() ? "" : rest.substring(1));
    if (rest.contains("[") || !COUNT.matcher(entry.value()).matches()) {
      syntax.complain(
          entry.valueSite(),
          "'instances' takes a positive number, or one per folder, as in 'orders: 3'.");
    } else if (folder.isEmpty()) {
      syntax.complain(
          entry.keySite(), "A folder under 'instances' must be a relative path inside the root.");
    } else if (instances.containsKey(folder.get())) {
      syntax.complain(entry.keySite(), "The instances of this folder are set twice.");
    } else {
      instances.put(
          folder.get(),
          new RuntimeFacts.Instances(folder.get(), Integer.parseInt(entry.value()), entry.site()));
    }
  }

  void readConfiguration(String rest, ConfigEntry entry) {
    int item = rest.contains("[") ? rest.indexOf('[') : rest.length();
    Optional<String> folder = Folders.resolve("", item == 0 ? "" : rest.substring(1, item));
    if (folder.isEmpty()) {
      syntax.complain(
          entry.keySite(),
          "A folder under 'configuration' must be a relative path inside the root.");
      return;
    }
    Matcher named = ENVIRONMENT.matcher(rest).region(item, rest.length());
    String environment = named.lookingAt() ? named.group(1) : "";
    name(
            rest.substring(environment.isEmpty() ? item : named.end()),
            entry,
            PATH,
            "'configuration' takes a list of files, or one per folder, as in 'orders: [deploy/orders.yml]'. An item can be an environment, as in '- prod: [ops/prod.yml]'.")
        .ifPresent(file ->
            configuration.add(
                RuntimeFacts.Configuration.of(folder.get(), environment, file, entry.valueSite())));
  }

  void readProfile(String rest, ConfigEntry entry) {
    name(rest, entry, PROFILE, "'activeProfiles' takes a list of names such as '[prod, eu]'.")
        .ifPresent(name -> profiles.add(new RuntimeFacts.Profile(name, entry.valueSite())));
  }

  void readTopic(String rest, ConfigEntry entry) {
    String form =
        "'transactionalTopics' takes a list of names, in which * stands for any characters, such as '[payments, orders.*]'.";
    name(rest, entry, TOPIC, form)
        .ifPresent(name -> topics.add(new ExternalTopic(name, entry.valueSite())));
  }

  void readPeer(String rest, ConfigEntry entry) {
    String form =
        "'peers' takes a list of files, folders or patterns such as '[maps/orders.json]'. Nothing is downloaded.";
    name(rest, entry, PATH, form)
        .map(path -> new RuntimeFacts.PeerEntry(folderOf(entry.site()), path, entry.valueSite()))
        .ifPresent(peers::add);
  }

  private static String folderOf(Site inSettings) {
    String file = inSettings.file();
    return file.substring(0, Folders.beforeName(file.replace('\\', '/')).length());
  }

  RuntimeFacts facts() {
    return new RuntimeFacts(
        List.copyOf(instances.values()), profiles, topics, peers, configuration);
  }

  private Optional<String> name(String rest, ConfigEntry entry, Pattern form, String error) {
    if (!form.matcher(entry.value()).matches()) {
      syntax.complain(entry.valueSite(), error);
      return Optional.empty();
    }
    return syntax.listItem(rest, entry, error);
  }
}
