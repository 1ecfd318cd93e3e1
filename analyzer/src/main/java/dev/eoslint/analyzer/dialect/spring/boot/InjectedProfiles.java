package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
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
        .allMatch(setting -> propertyOf(setting, views).isEmpty())) {
      return configs;
    }
    return views.stream()
        .map(
            view -> {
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
                  config.naming());
            })
        .toList();
  }

  private static Setting inView(
      Setting setting, SpringProperties view, List<SpringProperties> views) {
    return propertyOf(setting, views)
        .flatMap(view::find)
        .map(
            property ->
                new Setting(
                    setting.key(),
                    property.value(),
                    property.site(),
                    setting.spelling(),
                    setting.conditional(),
                    setting.isLong(),
                    setting.overridable()))
        .orElse(setting);
  }

  private static Optional<String> propertyOf(Setting setting, List<SpringProperties> views) {
    if (!(setting.value() instanceof Value.OneOf value)) {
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
            .allMatch(
                value ->
                    written.stream().anyMatch(value::sameMeaning)
                        || (value instanceof Value.External absent
                            && SpringNames.same(absent.name(), name)));
  }
}
