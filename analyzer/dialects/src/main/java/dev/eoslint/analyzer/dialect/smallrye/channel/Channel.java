package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.config.microprofile.ConfigProperty;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.FileKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A channel that the Kafka connector serves, with its client.
 *
 * @param profiles its attributes in each profile in which it is Kafka's; not empty
 * @param isExposed whether code can get the client and commit or begin transactions by itself
 */
public record Channel(List<Attributes> profiles, ClientFact client, boolean isExposed) {

  public String name() {
    return profiles.get(0).channel();
  }

  /** Returns the topic that records go to unless they name another. */
  public Value topic() {
    return Value.oneOf(profiles.stream().flatMap(each -> each.topics(client.creation())).toList());
  }

  /** Returns the settings of an attribute, one for each profile that has it. */
  public Stream<ConfigProperty> settings(String attribute) {
    return profiles.stream().flatMap(profile -> profile.find(attribute).stream());
  }

  /** Returns a setting that gives an attribute this value in some profile. */
  public Optional<ConfigProperty> setting(String attribute, String value) {
    return settings(attribute).filter(property -> property.is(value)).findFirst();
  }

  /** Returns such a setting in a profile that does not set the attribute {@code missing}. */
  public Optional<ConfigProperty> settingWithout(String attribute, String value, String missing) {
    return profiles.stream()
        .filter(profile -> profile.find(missing).isEmpty())
        .flatMap(profile -> profile.find(attribute).stream())
        .filter(property -> property.is(value))
        .findFirst();
  }

  /** Returns the value that an attribute certainly has in every profile, in lower case. */
  public Optional<String> value(String attribute, String byDefault) {
    return valueOr(attribute, Optional.of(byDefault).filter(any -> isComplete()));
  }

  /** Returns the same value as long as no setting from outside the sources supplies it. */
  public Optional<String> assumedValue(String attribute, String byDefault) {
    return valueOr(attribute, Optional.of(byDefault));
  }

  private Optional<String> valueOr(String attribute, Optional<String> unset) {
    List<Optional<String>> values =
        profiles.stream()
            .map(profile ->
                profile.find(attribute).map(property -> property.value().text()).orElse(unset))
            .distinct()
            .toList();
    return values.size() == 1
        ? values.get(0).map(text -> text.toLowerCase(Locale.ROOT))
        : Optional.empty();
  }

  /** Returns whether an attribute is certainly unset or has the value of its default. */
  public boolean hasDefault(String attribute, String byDefault) {
    return value(attribute, byDefault).filter(byDefault::equals).isPresent();
  }

  /** Returns a property of the application that is no attribute, in the default profile. */
  public Optional<ConfigProperty> property(String name) {
    return profiles.get(0).properties().find(name);
  }

  /** Returns whether nothing outside the sources is known to add settings. */
  public boolean isComplete() {
    return client.isComplete();
  }

  /** Returns the place of an attribute, or where it would belong. */
  public Site siteOf(String attribute) {
    return settings(attribute)
        .findFirst()
        .map(ConfigProperty::site)
        .orElseGet(() -> client.configs().get(0).siteOfMissing(client.creation()));
  }

  /** Returns the line that sets an attribute, in the format of the application's file. */
  public String assignment(String attribute, String value) {
    KeyNaming naming = client.configs().get(0).naming().orElseThrow();
    String key =
        profiles.stream()
            .flatMap(profile -> profile.own(attribute).stream())
            .map(ConfigProperty::spelling)
            .findFirst()
            .orElse(naming.propertyFor(attribute));
    return key + (FileKind.PROPERTIES.isOf(naming.file()) ? "=" : ": ") + value;
  }
}
