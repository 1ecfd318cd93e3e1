package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A function that the application binds, or a chain of composed ones.
 *
 * <p>Source: {@code FunctionConfiguration} and {@code BindableFunctionProxyFactory}.
 *
 * @param functions the names of the beans, in the order in which they are applied
 * @param site the property that binds it
 * @param profiles the profiles in which it is bound
 */
public record FunctionDefinition(
    List<String> functions, Site site, List<SpringProperties> profiles) {

  private static final String ALIASES = Binders.ROOT + ".function.bindings";

  /** Returns the functions that the definition lists, or else those that bindings are named for. */
  public static List<FunctionDefinition> allOf(Binders binders) {
    Map<List<String>, FunctionDefinition> listed = new LinkedHashMap<>();
    for (SpringProperties profile : binders.environment().views()) {
      profile
          .find("spring.cloud.function.definition")
          .or(() -> profile.find(Binders.ROOT + ".function.definition"))
          .stream()
          .flatMap(definition -> listedIn(definition, profile))
          .forEach(
              each -> listed.merge(each.functions, each, FunctionDefinition::inProfilesOfBoth));
    }
    return listed.isEmpty() ? namedByBindings(binders) : List.copyOf(listed.values());
  }

  private static Stream<FunctionDefinition> listedIn(
      SpringProperty definition, SpringProperties profile) {
    return BindingView.text(definition).stream()
        .flatMap(text -> Stream.of(text.split(";")))
        .filter(chain -> !chain.isBlank())
        .map(chain -> Stream.of(chain.split("[|,]", -1)).map(String::strip).toList())
        .distinct()
        .map(chain -> new FunctionDefinition(chain, definition.site(), List.of(profile)));
  }

  private FunctionDefinition inProfilesOfBoth(FunctionDefinition other) {
    return new FunctionDefinition(
        functions, site, Stream.concat(profiles.stream(), other.profiles.stream()).toList());
  }

  private static List<FunctionDefinition> namedByBindings(Binders binders) {
    List<SpringProperties> profiles = binders.environment().views();
    Stream<String> aliased =
        profiles.stream()
            .flatMap(profile -> profile.under(ALIASES).stream())
            .map(SpringProperty::key);
    List<String> names =
        Stream.concat(binders.configuredBindings().stream(), aliased)
            .flatMap(LibraryName.FUNCTION_BINDING::partsOf)
            .distinct()
            .toList();
    return binders.firstSite().stream()
        .flatMap(site ->
            names.stream().map(name -> new FunctionDefinition(List.of(name), site, profiles)))
        .toList();
  }

  /** Returns it in the profiles that pass {@code test}; unchanged if no file describes one. */
  public FunctionDefinition where(Predicate<SpringProperties> test) {
    List<SpringProperties> kept = profiles.stream().filter(test).toList();
    return kept.isEmpty() ? this : new FunctionDefinition(functions, site, kept);
  }

  /** Returns the name from which those of its bindings are made. */
  public String name() {
    return String.join("", functions);
  }

  public String input(int index) {
    return alias(name() + "-in-" + index);
  }

  public String output(int index) {
    return alias(name() + "-out-" + index);
  }

  private String alias(String binding) {
    return profiles.stream()
        .flatMap(profile -> profile.find(ALIASES + "." + binding).stream())
        .flatMap(alias -> BindingView.text(alias).stream())
        .findFirst()
        .orElse(binding);
  }
}
