package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the variables and properties that the main settings are made from. A value keeps the places
 * that it has passed but not their names, so those are read there.
 */
record FeedingNames(KafkaApplication application, ConfigurationFiles files) {
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?:\\$\\{|\\bget(?:env|OrDefault|(?:Required)?Property)\\(\\s*+\")([\\w.-]++)");

  private static final Pattern PLAIN_NAME =
      Pattern.compile("(?!random\\.)[\\w.-]*[A-Za-z]{2}[\\w.-]*+");

  /** A longer piece of code speaks of other settings too. */
  private static final int MOST_LINES = 3;

  /** Returns them without Kafka's own keys. */
  List<FeedingName> all() {
    Stream<FeedingName> ofConsumers =
        Stream.concat(
                application.consumers().stream(),
                application.consuming().assumedSettings().stream().map(AssumedSettings::source))
            .flatMap(consumer ->
                Stream.of(MainSetting.AUTO_COMMIT, MainSetting.ISOLATION_LEVEL)
                    .flatMap(setting ->
                        SettingResolver.possible(consumer, setting.key())
                            .flatMap(each -> namesOn(each.value()))
                            .map(name -> new FeedingName(setting, name, consumer.module()))));
    Stream<FeedingName> ofIds =
        application.producers().stream()
            .flatMap(producer ->
                producer.identities().stream()
                    .flatMap(id -> decidingNames(id, producer.module()))
                    .map(name ->
                        new FeedingName(MainSetting.TRANSACTIONAL_ID, name, producer.module())));
    return Stream.concat(ofConsumers, ofIds)
        .filter(each ->
            PLAIN_NAME.matcher(each.name()).matches()
                && each.word().length() > 1
                && !LibraryName.GUARANTEE_KEY.matches(each.name()))
        .distinct()
        .toList();
  }

  /**
   * Returns the names that can take the unique part from an id, make a blank one an id, or make one
   * from outside a constant. Any other id has a finding of its own, whatever its variables are.
   */
  private Stream<String> decidingNames(TransactionalIdentity identity, ApplicationModule module) {
    Value id = identity.value();
    if (!Provenance.differs(id)) {
      boolean open =
          id.textByDefault()
              .map(String::isBlank)
              .orElseGet(() ->
                  !id.variables().isEmpty()
                      && !Provenance.isSameInEveryInstance(identity, module, application));
      return open ? namesOn(id) : Stream.empty();
    }
    List<Value> parts = id instanceof Value.Composite composite ? composite.parts() : List.of(id);
    List<ConfigEntry> entries = entriesOn(id).toList();
    Set<String> constant = constantNames(parts, entries);
    // With two unique parts, only a property that holds them can take both away.
    Stream<String> names =
        parts.stream().filter(Provenance::differs).count() > 1
            ? entries.stream()
                .filter(entry -> referencesIn(entry.value()).count() > 1)
                .map(ConfigEntry::key)
            : namesOn(id);
    return names.filter(name -> !constant.contains(Words.joined(name)));
  }

  private static Set<String> constantNames(List<Value> parts, List<ConfigEntry> entries) {
    Set<String> constant = new HashSet<>();
    parts.stream()
        .filter(part -> !Provenance.differs(part))
        .flatMap(part -> part.variables().stream())
        .map(Words::joined)
        .forEach(constant::add);
    for (int known = -1; known < constant.size(); ) {
      known = constant.size();
      for (ConfigEntry entry : entries) {
        if (!entry.value().contains("#{")
            && referencesIn(entry.value()).map(Words::joined).allMatch(constant::contains)) {
          constant.add(Words.joined(entry.key()));
        }
      }
    }
    return constant;
  }

  private Stream<String> namesOn(Value value) {
    return Stream.of(
            value.variables().stream(),
            entriesOn(value)
                .flatMap(
                    entry -> Stream.concat(Stream.of(entry.key()), referencesIn(entry.value()))),
            originsOf(value)
                .filter(Site::isInCode)
                .flatMap(this::codeAt)
                .flatMap(FeedingNames::referencesIn))
        .flatMap(Function.identity());
  }

  private Stream<ConfigEntry> entriesOn(Value value) {
    return originsOf(value)
        .filter(site -> !site.isInCode())
        .flatMap(site ->
            files.file(site.file()).flatMap(files::read).stream()
                .flatMap(ConfigFile::entries)
                .filter(
                    entry -> entry.site().contains(site) && !EmbeddedFile.isNamed(entry.key())));
  }

  private Stream<String> codeAt(Site site) {
    return files
        .file(site.file())
        .filter(any -> site.endLine() - site.startLine() < MOST_LINES)
        .map(files::text)
        .stream()
        .map(text -> {
          int start = text.offset(site.startLine(), site.startColumn());
          return text.content()
              .substring(start, Math.max(start, text.offset(site.endLine(), site.endColumn())));
        });
  }

  private static Stream<Site> originsOf(Value value) {
    Stream<Value> inner =
        value instanceof Value.External variable
            ? variable.defaultValue().stream()
            : value instanceof Value.Composite composite
                ? composite.parts().stream()
                : Stream.empty();
    return Stream.concat(value.origins().stream(), inner.flatMap(FeedingNames::originsOf))
        .distinct();
  }

  private static Stream<String> referencesIn(String text) {
    return REFERENCE.matcher(text).results().map(found -> found.group(1));
  }
}
