package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.ActionScope;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The automatic fixes for the findings of one run. Each is worked out when it is first asked for,
 * from the texts that the run's sources give then. It can be used from several threads.
 */
@Api
public final class Fixes {

  /** Has no fix for any finding. */
  public static final Fixes NONE = new Fixes(Map.of(), intents -> Optional.empty());

  private record Place(String rule, Site site) {}

  private final Map<Place, List<FixIntent>> intents;
  private final Function<List<FixIntent>, Optional<Fix>> writer;
  private final Predicate<String> editable;
  private final ActionScope scope;
  private final Map<List<Place>, Optional<Fix>> known;
  private final Map<Place, Notice> faults;

  private Fixes(
      Map<Place, List<FixIntent>> intents, Function<List<FixIntent>, Optional<Fix>> writer) {
    this.intents = intents;
    this.writer = writer;
    this.editable = file -> true;
    this.scope = ActionScope.ALL;
    this.known = new HashMap<>();
    this.faults = new HashMap<>();
  }

  private Fixes(Fixes all, Predicate<String> editable, ActionScope scope) {
    this.intents = all.intents;
    this.writer = all.writer;
    this.editable = editable;
    this.scope = scope;
    this.known = all.known;
    this.faults = all.faults;
  }

  /**
   * Returns the fixes of a run.
   *
   * @param problems what each rule said, by its name
   * @param open the findings that are neither suppressed nor turned off. Only they get a fix, and
   *     only their clients count as wanting one
   */
  public static Fixes of(
      KafkaApplication application,
      SourceTree sources,
      Map<String, List<Problem>> problems,
      List<Finding> open) {
    Map<Place, List<Problem>> byPlace = new HashMap<>();
    problems.forEach((rule, ofRule) ->
        ofRule.forEach(problem ->
            byPlace
                .computeIfAbsent(new Place(rule, problem.site()), any -> new ArrayList<>())
                .add(problem)));
    Map<Place, List<FixIntent>> intents = new LinkedHashMap<>();
    for (Finding finding : open) {
      Place place = new Place(finding.rule(), finding.site());
      // A finding can stand for several clients and profiles, and goes only if all are fixed.
      List<Problem> here = byPlace.getOrDefault(place, List.of());
      if (!here.isEmpty() && here.stream().allMatch(problem -> problem.intent().isPresent())) {
        intents.put(place, here.stream().flatMap(each -> each.intent().stream()).toList());
      }
    }
    if (intents.isEmpty()) {
      return NONE;
    }
    Deferred<FixWriter> writer =
        new Deferred<>(() ->
            new FixWriter(
                new ParsedFiles(sources),
                new Audience(
                    application, intents.values().stream().flatMap(List::stream).toList())));
    return new Fixes(intents, wanted -> writer.get().write(wanted));
  }

  /** Returns these fixes for a command that may change only some files, given by their paths. */
  public Fixes within(Predicate<String> files, ActionScope findings) {
    return new Fixes(this, files, findings);
  }

  /** Returns these fixes for a build that fails from another severity on. */
  public Fixes withLowestSeverity(Severity lowest) {
    return within(editable, new ActionScope(lowest, scope.selectedRules()));
  }

  /** Returns the fix of a finding that the command is asked to fix. */
  public Optional<Fix> askedFor(Finding finding) {
    return scope.includes(finding) ? of(finding) : Optional.empty();
  }

  /**
   * Returns the fix that the command applies to a finding. Reports count by this and the command
   * chooses by it, so that what is called fixable gets fixed.
   */
  public Optional<Fix> applicableTo(Finding finding) {
    return askedFor(finding).filter(fix -> fileOutOfReach(fix).isEmpty());
  }

  /** Returns a file that a fix changes and the command may not. */
  public Optional<String> fileOutOfReach(Fix fix) {
    return fix.files().stream().filter(editable.negate()).findFirst();
  }

  /**
   * Returns the fix for all places of a finding of the run; empty if no fix is certain to be
   * correct.
   */
  @Api
  public Optional<Fix> of(Finding finding) {
    // A part of another rule only repeats the cause, and needs no fix of its own.
    List<Place> places =
        finding.unfolded().stream()
            .filter(part -> part.rule().equals(finding.rule()))
            .map(part -> new Place(part.rule(), part.site()))
            .toList();
    if (!intents.keySet().containsAll(places)) {
      return Optional.empty();
    }
    List<FixIntent> wanted =
        places.stream().flatMap(place -> intents.getOrDefault(place, List.of()).stream()).toList();
    synchronized (known) {
      return known.computeIfAbsent(
          places, any -> DeepStack.call(() -> write(places.get(0), wanted)));
    }
  }

  /** Returns a note on the bug of eoslint that has left a finding without its fix, if one has. */
  public Optional<Notice> faultOf(Finding finding) {
    if (of(finding).isPresent()) {
      return Optional.empty();
    }
    synchronized (known) {
      return Optional.ofNullable(faults.get(new Place(finding.rule(), finding.site())));
    }
  }

  /** The analysis is complete without a fix, so a fault is only a note. */
  private Optional<Fix> write(Place place, List<FixIntent> wanted) {
    try {
      // A file of another repository is only read.
      return writer
          .apply(wanted)
          .filter(
              fix -> fix.edits().stream().noneMatch(edit -> Folders.isOutside(edit.site().file())));
    } catch (RuntimeException | StackOverflowError fault) {
      String consequence = "The fix for %s could not be built".formatted(place.rule());
      String message = Notice.ofFault(place.site(), consequence, fault).message();
      faults.put(place, new Notice(Notice.Level.NOTE, place.site(), message, true));
      return Optional.empty();
    }
  }
}
