package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the entries of a Helm template come to with some values. */
final class HelmTemplate implements EntryValues {

  static final Pattern ACTION = Pattern.compile("\\{\\{[^{}]*+}}");

  private final SourceText text;
  private final TemplateBlocks blocks;
  private final HelmValues values;
  private final Map<Site, Presence> presences = new HashMap<>();

  /**
   * Creates the meaning of a template.
   *
   * @param text the template
   * @param values what it is rendered with
   */
  HelmTemplate(SourceText text, HelmValues values) {
    this.text = text;
    this.blocks = TemplateBlocks.of(text.content());
    this.values = values;
  }

  @Override
  public Presence presence(ConfigEntry entry) {
    return presences.computeIfAbsent(entry.keySite(), this::presence);
  }

  Presence presence(Site key) {
    Presence presence = Presence.PRESENT;
    String dot = "";
    for (TemplateBlocks.Branch branch : around(key)) {
      Presence own = presence(branch, dot);
      if (own == Presence.ABSENT) {
        return own;
      }
      presence = own == Presence.UNKNOWN ? own : presence;
      dot = dotInside(branch, dot);
    }
    return presence;
  }

  private Presence presence(TemplateBlocks.Branch branch, String dot) {
    if (branch.kind() == TemplateBlocks.Kind.OTHER) {
      return Presence.UNKNOWN;
    }
    boolean known = true;
    for (TemplateBlocks.Test test : branch.tests()) {
      Optional<Boolean> holds = HelmCondition.holds(test.expression(), values, dot);
      if (holds.isPresent() && holds.get() != test.expected()) {
        return Presence.ABSENT;
      }
      known &= holds.isPresent();
    }
    return known ? Presence.PRESENT : Presence.UNKNOWN;
  }

  @Override
  public Value value(ConfigEntry entry, PropertyLookup variables) {

    return Placeholders.resolve(
        entry.value(),
        entry.site(),
        PlaceholderSyntax.PROPERTIES,
        name -> name.startsWith(".") ? find(name, entry, variables) : variables.find(name));
  }

  private Optional<Value> find(String name, ConfigEntry user, PropertyLookup variables) {
    String absolute = absolute(name, user.keySite());
    // To 'default', false and 0 are as good as missing.
    boolean replaced =
        values.isTrue(absolute).equals(Optional.of(false))
            && ACTION
                .matcher(user.value())
                .results()
                .anyMatch(
                    action -> action.group().contains(name) && action.group().contains("default "));
    return values.find(absolute).filter(any -> !replaced).map(value -> expanded(value, variables));
  }

  /**
   * Kubernetes expands a {@code $(NAME)} that the values have put into a variable of a container.
   */
  private static Value expanded(Value value, PropertyLookup variables) {
    return value
        .text()
        .filter(text -> text.contains("$(") && !variables.equals(PropertyLookup.NONE))
        .flatMap(text ->
            value
                .innermostOrigin()
                .map(site ->
                    Placeholders.resolve(text, site, PlaceholderSyntax.PROPERTIES, variables)))
        .orElse(value);
  }

  @Override
  public ConfigEntry rendered(ConfigEntry entry) {
    String filled = filled(entry, action -> UNRENDERED);
    // A user changes it in the values file, if that has a part in it.
    Site place =
        value(entry, PropertyLookup.NONE).origins().stream()
            .filter(site -> !site.file().equals(text.path()))
            .findFirst()
            .orElse(entry.site());
    return new ConfigEntry(
        entry.key(),
        presence(entry) == Presence.PRESENT ? filled : filled.replace("=", "=" + UNRENDERED),
        place,
        place,
        entry.style());
  }

  /** Returns the text of an entry with the output of each action, or else with its stand-in. */
  String filled(ConfigEntry entry, UnaryOperator<String> standIn) {
    return ACTION
        .matcher(entry.value())
        .replaceAll(action ->
            Matcher.quoteReplacement(
                value(entry.withValue(action.group()), PropertyLookup.NONE)
                    .textByDefault()
                    .orElseGet(() -> standIn.apply(action.group()))));
  }

  private static String dotInside(TemplateBlocks.Branch branch, String dot) {
    boolean named =
        branch.kind() == TemplateBlocks.Kind.WITH
            && branch.tests().size() == 1
            && branch.tests().get(0).expression().matches("\\$?\\.[\\w.]+");
    return named ? HelmCondition.absolute(branch.tests().get(0).expression(), dot) : dot;
  }

  /** Returns the name from the root of the chart that {@code name} means at a place. */
  String absolute(String name, Site place) {
    String dot = "";
    for (TemplateBlocks.Branch branch : around(place)) {
      dot = dotInside(branch, dot);
    }
    return HelmCondition.absolute(name, dot);
  }

  /** An entry that was copied from the values stands in no block of the template. */
  List<TemplateBlocks.Branch> around(Site place) {
    return place.file().equals(text.path())
        ? blocks.around(text.offset(place.startLine(), place.startColumn()))
        : List.of();
  }

  SourceText text() {
    return text;
  }

  HelmValues values() {
    return values;
  }

  @Override
  public ConfigFile file(ConfigEntry entry, ConfigurationFiles files) {
    return new RenderedFiles(this, files).of(entry);
  }
}
