package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Traces a setting with several possible values back to the profiles of one injected property. */
public final class InjectedProfiles {

  private InjectedProfiles() {}

  /** Returns one configuration per profile if that makes any value of {@code configs} certain. */
  public static List<ClientConfig> separate(
      List<ClientConfig> configs, SpringEnvironment environment) {
    List<SpringProperties> views = environment.views();
    if (configs.stream()
        .flatMap(config -> config.settings().stream())
        .flatMap(setting -> partsOf(setting.value()).stream())
        .allMatch(part -> propertyOf(part, views).isEmpty())) {
      return configs;
    }
    return views.stream()
        .map(view -> {
          ClientConfig config =
              configs.stream()
                  .filter(each -> each.profile().equals(view.profile()))
                  .findFirst()
                  .orElse(configs.get(0));
          return new ClientConfig(
              config.role(),
              config.settings().stream().map(setting -> inView(setting, view, views)).toList(),
              config.ignored(),
              config.frameworkDefaults(),
              config.complete(),
              view.profile(),
              config.beginning(),
              config.naming(),
              config.unreadSource(),
              config.unseen());
        })
        .toList();
  }

  private static Setting inView(
      Setting setting, SpringProperties view, List<SpringProperties> views) {
    List<Value> parts = new ArrayList<>();
    Site site = setting.site();
    for (Value part : partsOf(setting.value())) {
      Optional<String> name = propertyOf(part, views);
      Optional<SpringProperty> property = name.flatMap(view::find);
      // The code that adds a random part is the place to change, whatever the profile.
      if (!setting.value().hasPart(Value.Random.class)) {
        site = property.map(SpringProperty::site).orElse(site);
      }
      parts.add(
          property
              .map(SpringProperty::value)
              .or(() -> name.flatMap(key -> defaultOf(key, part)))
              .orElse(part));
    }
    return parts.equals(partsOf(setting.value()))
        ? setting
        : new Setting(
            setting.key(),
            Value.concatenation(parts),
            site,
            setting.spelling(),
            setting.conditional(),
            setting.isLong(),
            setting.overridable());
  }

  private static List<Value> partsOf(Value value) {
    return value instanceof Value.Composite composite ? composite.parts() : List.of(value);
  }

  /**
   * Returns the alternative that holds in the profiles without the property, if it has a default.
   */
  private static Optional<Value> defaultOf(String name, Value part) {
    return part instanceof Value.OneOf value
        ? value.alternatives().stream()
            .filter(each ->
                each instanceof Value.External absent
                    && absent.defaultValue().isPresent()
                    && SpringNames.same(absent.name(), name))
            .findFirst()
        : Optional.empty();
  }

  private static Optional<String> propertyOf(Value part, List<SpringProperties> views) {
    if (!(part instanceof Value.OneOf value)) {
      return Optional.empty();
    }
    Set<Site> origins =
        value.alternatives().stream()
            .flatMap(alternative -> alternative.origins().stream())
            .collect(Collectors.toSet());
    return views.stream()
        .flatMap(view -> view.all().stream())
        .filter(property -> origins.contains(property.site()))
        .map(SpringProperty::key)
        .filter(name -> explains(name, value.alternatives(), views))
        .findFirst();
  }

  /** Code that changes the value, or chooses between it and another, leaves other alternatives. */
  private static boolean explains(
      String name, List<Value> alternatives, List<SpringProperties> views) {
    List<Value> written =
        views.stream()
            .flatMap(view -> view.find(name).stream())
            .map(SpringProperty::value)
            .toList();
    return written.stream().allMatch(value -> alternatives.stream().anyMatch(value::sameMeaning))
        && alternatives.stream()
            .allMatch(value ->
                written.stream().anyMatch(value::sameMeaning)
                    || (value instanceof Value.External absent
                        && SpringNames.same(absent.name(), name)));
  }
}
