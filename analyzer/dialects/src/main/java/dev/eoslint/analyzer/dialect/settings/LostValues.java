package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a key reaches its client and its value does not, takes the constant that the statement
 * shows, such as the default in {@code options.getOrDefault("writer-id", "logbook")}.
 */
record LostValues(Definitions definitions) {
  /** A safe value is never assumed, as a guarantee would rest on it. */
  private static final Map<String, String> MISTAKES =
      Map.of(
          MainSetting.AUTO_COMMIT.key(),
          "true",
          MainSetting.ISOLATION_LEVEL.key(),
          "read_uncommitted");

  void assumeIn(ClientFact client) {
    client.replaceIdentities(
        client.identities().stream()
            .map(id ->
                writtenFor(UnusedSettings.TRANSACTIONAL_ID, id.value(), id.site())
                    .map(value ->
                        new TransactionalIdentity(value, id.site(), id.prefix()).with(id.fencing()))
                    .orElse(id))
            .toList());
    client.configure(client.configs().stream().map(this::assumed).toList());
  }

  private ClientConfig assumed(ClientConfig config) {
    List<Setting> found =
        Stream.of(MainSetting.values())
            .flatMap(each -> config.lastSetting(each.key()).stream())
            .flatMap(lost ->
                writtenFor(lost.key(), lost.value(), lost.site()).stream()
                    .map(value ->
                        new Setting(
                            lost.key(),
                            value,
                            lost.site(),
                            lost.spelling(),
                            lost.conditional(),
                            false,
                            lost.overridable())))
            .toList();
    return found.isEmpty() ? config : config.withSettings(found);
  }

  private Optional<Value> writtenFor(String key, Value lost, Site site) {
    boolean isLost =
        lost.hasPart(Value.Unknown.class)
            || (lost instanceof Value.OneOf choice
                && choice.alternatives().stream()
                    .anyMatch(each -> each.hasPart(Value.Unknown.class)));
    if (!isLost || Provenance.differs(lost) || Provenance.isComputedAlike(lost)) {
      return Optional.empty();
    }
    return definitions.of(key).stream()
        .filter(each -> each.site().contains(site))
        .findFirst()
        .filter(each ->
            each.value()
                .textByDefault()
                .filter(text -> text.equalsIgnoreCase(MISTAKES.getOrDefault(key, text)))
                .isPresent())
        .map(LostValues::asDefault);
  }

  /** A finding on the default of a property states that assumption, and is no error. */
  static Value asDefault(Setting definition) {
    Value value = definition.value();
    return value.text().isEmpty()
        ? value
        : new Value.External(definition.spelling(), Optional.of(value), value.origins());
  }
}
