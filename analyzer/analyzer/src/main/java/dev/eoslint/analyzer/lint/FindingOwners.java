package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whose findings a run has made, for the command, Maven and Gradle alike. A finding belongs
 * to the folder of its line, and to each application that it harms.
 */
public final class FindingOwners {

  /** Knows no application, so that a finding belongs only to its line. */
  public static final FindingOwners NONE =
      new FindingOwners(
          finding -> Set.of(), place -> Set.of(), file -> Set.of(), EffectCallers.NONE, List.of());

  private final Function<Finding, Set<String>> harmed;
  private final Function<Site, Set<String>> unchecked;
  private final Function<String, Set<String>> deployed;
  private final EffectCallers callers;
  private final List<Finding> outside;

  private FindingOwners(
      Function<Finding, Set<String>> harmed,
      Function<Site, Set<String>> unchecked,
      Function<String, Set<String>> deployed,
      EffectCallers callers,
      List<Finding> outside) {
    this.harmed = harmed;
    this.unchecked = unchecked;
    this.deployed = deployed;
    this.callers = callers;
    this.outside = outside;
  }

  /**
   * Works out the owners on demand, since a run on a whole project never asks.
   *
   * @param onModel the findings on the model. One on a comment harms no application
   */
  static FindingOwners of(List<Finding> onModel, HarmedModules modules, EffectCallers callers) {
    Map<List<Object>, Finding> byPlace = new HashMap<>();
    onModel.forEach(finding -> byPlace.put(placeOf(finding), finding));
    Map<List<Object>, Set<String>> known = Collections.synchronizedMap(new HashMap<>());
    Function<Site, Set<String>> unchecked =
        site ->
            known.computeIfAbsent(
                List.of(MainCheckAccount.RULE, site), place -> modules.ofUnchecked(site));
    return new FindingOwners(
        finding ->
            finding.rule().equals(MainCheckAccount.RULE)
                ? unchecked.apply(finding.site())
                : known.computeIfAbsent(
                    placeOf(finding),
                    place ->
                        Optional.ofNullable(byPlace.get(place)).map(modules::of).orElse(Set.of())),
        unchecked,
        modules::deployedBy,
        callers,
        List.of());
  }

  private static List<Object> placeOf(Finding finding) {
    return List.of(finding.rule(), finding.site());
  }

  /** Returns the folders, from the root, of the modules that a finding without parts harms. */
  public Set<String> harmedBy(Finding finding) {
    return harmed.apply(finding);
  }

  /** Returns whether a finding without parts belongs to a selection of paths from the root. */
  public boolean isSelected(Finding finding, Predicate<String> selection) {
    return selection.test(finding.site().file()) || harmedBy(finding).stream().anyMatch(selection);
  }

  /** Returns the folders of the modules for which a main check has not checked a place. */
  public Set<String> uncheckedFor(Site place) {
    return unchecked.apply(place);
  }

  /**
   * Returns whether a selection gets every finding that a file can have: it holds the file, or all
   * that the file deploys.
   */
  public boolean coversFile(String file, Predicate<String> selection) {
    if (selection.test(file)) {
      return true;
    }
    Set<String> modules = deployed.apply(file);
    return !modules.isEmpty()
        && modules.stream().allMatch(selection)
        && outside.stream()
            .flatMap(each -> each.unfolded().stream())
            .noneMatch(part -> part.site().file().equals(file));
  }

  /** Returns which pipelines make the calls that findings report. */
  public EffectCallers callers() {
    return callers;
  }

  /** Returns how many findings were made that the selection leaves out, accepted or not. */
  public int countOutside() {
    return outside.size();
  }

  /** Returns owners by which some findings harm only the modules of these callers. */
  FindingOwners narrowedTo(Map<Finding, List<EffectCallers.Caller>> some) {
    Map<List<Object>, Set<String>> modules = new HashMap<>();
    some.forEach((finding, its) ->
        modules.put(
            placeOf(finding),
            its.stream()
                .flatMap(caller -> caller.modules().stream())
                .collect(Collectors.toUnmodifiableSet())));
    return new FindingOwners(
        finding ->
            Optional.ofNullable(modules.get(placeOf(finding))).orElseGet(() -> harmedBy(finding)),
        unchecked,
        deployed,
        callers,
        outside);
  }

  FindingOwners withOutside(List<Finding> more) {
    return new FindingOwners(
        harmed,
        unchecked,
        deployed,
        callers,
        Stream.concat(outside.stream(), more.stream()).toList());
  }

  FindingOwners countingOnly(Predicate<Finding> kept) {
    return new FindingOwners(
        harmed, unchecked, deployed, callers, outside.stream().filter(kept).toList());
  }
}
