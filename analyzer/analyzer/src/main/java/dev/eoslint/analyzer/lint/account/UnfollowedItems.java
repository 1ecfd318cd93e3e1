package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.analysis.supply.LibraryCallers;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for the transactional code and settings that the syntax shows and the model lacks. */
final class UnfollowedItems {
  private final ReadApplication read;
  private final Modules modules;
  private final LibraryCallers libraries;
  private final OutsideItems outside;
  private final List<CheckedItem> followed;
  private final List<SharedCause> causes;
  private final Set<ApplicationModule> transactional = new HashSet<>();
  private final Set<ApplicationModule> withId = new HashSet<>();

  /** Takes the items of the model. */
  UnfollowedItems(
      ReadApplication read,
      List<CheckedItem> followed,
      List<SharedCause> causes,
      LibraryCallers libraries) {
    this.libraries = libraries;
    this.causes = causes;
    this.read = read;
    this.followed = followed;
    this.modules = read.units().modules();
    read.application().producers().stream()
        .filter(each -> !each.identities().isEmpty())
        .map(Producer::module)
        .forEach(module -> addWithLibraries(module, withId));
    followed.stream()
        .filter(item -> item.check() == MainCheck.TRANSACTIONAL_ID)
        .forEach(item -> addWithLibraries(moduleOf(item.site()), withId));
    transactional.addAll(withId);
    followed.stream()
        .filter(item -> item.check() == MainCheck.EFFECTS)
        .forEach(item -> transactional.add(moduleOf(item.site())));
    this.outside = OutsideItems.of(read.unattached(), transactional);
  }

  /** Returns what can dispute the passes of the model. */
  DisputedSettings disputes(List<CoverageGap> gaps) {
    return new DisputedSettings(modules, outside, followed, gaps);
  }

  private void addWithLibraries(ApplicationModule module, Set<ApplicationModule> all) {
    DeployedModules.with(module, read).forEach(all::add);
  }

  Stream<CheckedItem> all(List<CoverageGap> gaps) {
    Set<Site> unreached =
        gaps.stream()
            .filter(gap -> gap.kind() == CoverageGap.Kind.UNREACHED_CODE)
            .map(CoverageGap::site)
            .collect(Collectors.toSet());
    List<Site> sends =
        read.endpoints().stream()
            .filter(each -> each.role() == Endpoint.Role.SEND)
            .map(Endpoint::site)
            .filter(unreached::contains)
            .toList();
    UnreadCode unread = new UnreadCode(read, gaps);
    List<CoverageGap> open =
        transactional.isEmpty()
            ? List.of()
            : gaps.stream().filter(gap -> !unread.isNeedless(gap)).toList();
    List<CoverageGap> ofTransactional =
        open.stream().filter(gap -> transactional.contains(moduleOf(gap.site()))).toList();
    List<CheckedItem> items =
        Stream.of(
                outside.all(),
                new UnfollowedIds(read, withId, causes).all(sends),
                ofTransactional.stream().flatMap(gap -> of(gap, unread)),
                ofUnknownConsumers(),
                open.stream().filter(gap -> mayHideReader(gap, unread)).map(this::ofReader))
            .flatMap(Function.identity())
            .toList();
    return Stream.concat(
        items.stream(),
        new ModuleGaps(ofTransactional, modules)
            .beside(Stream.concat(followed.stream(), items.stream()).toList()));
  }

  /**
   * Returns an item for each handler whose consumer was not found, if a framework can give that
   * consumer a transaction. The transactions of a plain producer begin in the sources.
   */
  private Stream<CheckedItem> ofUnknownConsumers() {
    Set<ApplicationModule> managed = new HashSet<>();
    read.application().producers().stream()
        .filter(each -> !each.identities().isEmpty() && each.framework() != Framework.KAFKA_CLIENTS)
        .forEach(each -> addWithLibraries(each.module(), managed));
    return read.application().flows().stream()
        .filter(flow -> flow.consumer().isEmpty() && !flow.commitsInTransaction())
        .filter(flow ->
            !flow.effects().isEmpty()
                || !flow.unseenWork().gaps().stream()
                    .map(Grounds.Gap::site)
                    .allMatch(libraries::supplyCodeAt))
        .flatMap(flow -> flow.grounds().gaps().stream())
        .filter(gap -> gap.kind() == Grounds.GapKind.UNKNOWN_CONSUMER)
        .filter(gap -> managed.contains(moduleOf(gap.site())))
        .map(gap ->
            Items.EFFECTS.notChecked(
                gap.site(),
                "The consumer that calls this code was not found. It may open a transaction, and the calls here were not checked for that.",
                Items.review("its writes and requests are safe to repeat")));
  }

  /** A module without transactions can still read what another writes in them. */
  private boolean mayHideReader(CoverageGap gap, UnreadCode unread) {
    return unread.mayConsume(gap)
        || (gap.kind() == CoverageGap.Kind.UNREACHED_CODE
            && listenersIn(gap.site()).findAny().isPresent());
  }

  /** Says why the gap matters, which is not plain in a module without transactions. */
  private CheckedItem ofReader(CoverageGap gap) {
    return transactional.contains(moduleOf(gap.site()))
        ? new Items(MainCheck.ISOLATION_LEVEL).notChecked(gap)
        : new ReaderItems(new SharedTopics(read.application(), read))
            .of(
                gap.site(),
                List.of(),
                gap.reason() + " It may read a topic that another module writes in transactions.",
                gap.remedy());
  }

  private Stream<CheckedItem> of(CoverageGap gap, UnreadCode unread) {
    return switch (gap.kind()) {
      case DEAD_CODE ->
          listenersIn(gap.site())
              .limit(1)
              .map(listener -> Items.EFFECTS.setAside(listener.site(), gap.reason()));
      case UNREACHED_CODE ->
          listenersIn(gap.site()).limit(1).map(any -> Items.EFFECTS.notChecked(gap));
      case UNRESOLVED_FACTORY ->
          Stream.of(MainCheck.AUTO_COMMIT, MainCheck.ISOLATION_LEVEL, MainCheck.EFFECTS)
              .filter(check -> check == MainCheck.EFFECTS || !unread.lacksOnlyFunction(gap))
              .map(check -> new Items(check).notChecked(gap));
      // Outside the code, a limit cuts off environments, each of which has its own settings.
      case BUDGET_EXHAUSTED ->
          Stream.of(MainCheck.values())
              .filter(check -> check == MainCheck.EFFECTS || !gap.site().isInCode())
              .map(check -> new Items(check).notChecked(gap));
      case UNSUPPORTED_FRAMEWORK, UNSUPPORTED_LANGUAGE, UNREADABLE_FILE, INTERNAL_ERROR ->
          Stream.of(Items.EFFECTS.notChecked(gap));
      // Those of a pipeline keep its calls and settings from passing, and ModuleGaps has the rest.
      case UNSEEN_CODE, ANALYSIS_LIMIT, UNKNOWN_SETTING, UNDECIDED, UNSUPPORTED_VERSION ->
          Stream.empty();
    };
  }

  private Stream<Endpoint> listenersIn(Site code) {
    return read.endpoints().stream()
        .filter(each ->
            (each.role() == Endpoint.Role.LISTENER || each.role() == Endpoint.Role.CONTAINER)
                && code.contains(each.site()));
  }

  private ApplicationModule moduleOf(Site site) {
    return modules.owning(site.file());
  }
}
