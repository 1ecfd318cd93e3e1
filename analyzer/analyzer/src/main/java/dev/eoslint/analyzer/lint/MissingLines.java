package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Change;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells which findings one added line of configuration would settle, going by their automatic
 * fixes.
 */
final class MissingLines {

  /**
   * A line to add.
   *
   * @param place the framework's file and property, or else the settings beside which it goes
   */
  record Line(
      List<ApplicationModule> modules,
      Optional<String> profile,
      List<?> place,
      String key,
      String value) {}

  private record Place(String rule, Site site) {}

  private final Map<Place, List<FixIntent>> intents = new HashMap<>();

  /** Takes the problems of each rule, by its name. */
  MissingLines(Map<String, List<Problem>> problems) {
    problems.forEach((rule, ofRule) ->
        ofRule.forEach(problem ->
            problem
                .intent()
                .ifPresent(intent ->
                    intents
                        .computeIfAbsent(
                            new Place(rule, problem.site()), first -> new ArrayList<>())
                        .add(intent))));
  }

  boolean isFixable(Finding finding) {
    return intents.containsKey(new Place(finding.rule(), finding.site()));
  }

  /**
   * Returns the lines that settle a finding, one for each profile; none if it needs any other
   * change.
   */
  Set<Line> of(Finding finding) {
    Set<Line> lines = new HashSet<>();
    for (FixIntent intent :
        intents.getOrDefault(new Place(finding.rule(), finding.site()), List.of())) {
      for (Change change : intent.changes()) {
        if (!(change instanceof Change.AddSetting added) || placeOf(added).isEmpty()) {
          return Set.of();
        }
        lines.add(
            new Line(
                isInKnownFile(added)
                    ? List.of()
                    : intent.clients().stream().map(Client::module).distinct().toList(),
                added.config().profile(),
                placeOf(added),
                added.key(),
                added.value()));
      }
    }
    return lines;
  }

  /**
   * One file serves all modules of an application. Only a file that is yet to be made has no
   * folder.
   */
  private static boolean isInKnownFile(Change.AddSetting added) {
    return added.config().naming().filter(naming -> naming.file().contains("/")).isPresent();
  }

  private static List<?> placeOf(Change.AddSetting added) {
    ClientConfig config = added.config();
    return config
        .naming()
        .<List<?>>map(
            naming -> List.of(naming.file(), naming.propertyFor(added.key()), naming.anchor()))
        // Two maps can share all their constants, but not the statements that put them.
        .orElseGet(() ->
            config.settings().stream()
                .map(setting -> List.of(setting.site(), setting.value().origins()))
                .toList());
  }
}
