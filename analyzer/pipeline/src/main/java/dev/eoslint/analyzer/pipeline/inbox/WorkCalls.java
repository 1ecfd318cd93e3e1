package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the calls of some work that may notice if its writes commit later. After the first write,
 * only the database and libraries that compute, convert or log are allowed.
 */
record WorkCalls(Work work) {
  private static final HarmlessLibraries HARMLESS = HarmlessLibraries.load();
  private static final Set<String> DATABASE_CLIENTS = ApiTables.names("database-clients");
  private static final Set<String> SENSITIVE = ApiTables.names("commit-sensitive");
  private static final Set<String> NEUTRAL = ApiTables.names("commit-neutral");

  Stream<InboxObstacle> obstacles() {
    return Stream.<Supplier<Stream<InboxObstacle>>>of(
            this::locks, this::threadContext, this::proxies, this::otherWork, this::otherCalls)
        .flatMap(Supplier::get);
  }

  static InboxObstacle lockAt(Site lock) {
    return new InboxObstacle(
        "The transaction of the inbox commits after the lock at %s is released."
            .formatted(lock.briefly()),
        "Open and commit that transaction inside the lock.");
  }

  static boolean isOfDatabase(String type) {
    return startsWithAny(type, DATABASE_CLIENTS);
  }

  private Stream<InboxObstacle> locks() {
    return work.calls()
        .filter(call ->
            call.type().startsWith("java.util.concurrent.locks.") || call.method().equals("unlock"))
        .map(call -> lockAt(call.site()));
  }

  /** Returns the calls that bind a value to the thread, by which a data source may route. */
  Stream<InboxObstacle> threadContext() {
    return work.calls()
        .filter(call -> call.type().endsWith("ThreadLocal") && call.method().equals("set"))
        .map(call ->
            new InboxObstacle(
                "The inbox takes its connection before the thread's context is set at %s."
                    .formatted(call.site().briefly()),
                "Set the context around the transaction."));
  }

  /** Returns the annotations that wrap a write in a retry, a cache or a lock. */
  private Stream<InboxObstacle> proxies() {
    return work.writes()
        .flatMap(write -> work.methodsAt(write.at()))
        .distinct()
        .flatMap(method ->
            method
                .annotationsWithOwner()
                .filter(annotation ->
                    method
                        .owner()
                        .annotationTypes(List.of(annotation))
                        .anyMatch(WorkCalls::isSensitive)))
        .map(annotation -> beforeCommit("@" + annotation.simpleName(), annotation.site()));
  }

  /**
   * Returns the calls of other systems and of unread code that follow a write. Unread code whose
   * result is not used counts anywhere, since it may set the tenant.
   */
  private Stream<InboxObstacle> otherWork() {
    return work.code()
        .events(event -> work.runs().test(Occurrence.of(event)))
        .flatMap(
            event -> nameOfOtherWork(event).map(it -> beforeCommit(it, event.site())).stream());
  }

  private Optional<String> nameOfOtherWork(Event event) {
    if (event.what() instanceof Event.Unseen unseen) {
      return Optional.of(unseen.call())
          .filter(any -> unseen.risk().mayHaveEffect(isDropped(event.site())))
          .filter(any -> isDropped(event.site()) || work.writesBefore(Occurrence.of(event)))
          .filter(any -> !isAccess(Occurrence.of(event)));
    } else if (event.what() instanceof Event.Attached attached) {
      return Optional.of(attached.annotation().map("@"::concat).orElse("the aspect"))
          .filter(any -> attached.matters() == Event.Matters.ALWAYS && work.has(event.site()));
    }
    return Accesses.effectOf(event)
        .filter(effect -> effect.kind().domain() != FailureDomain.RELATIONAL_DATABASE)
        .filter(effect -> work.writesBefore(Occurrence.of(event)))
        .map(Effect::call);
  }

  private Stream<InboxObstacle> otherCalls() {
    List<Site> sends =
        work.code()
            .events(Event::isSend)
            .flatMap(send -> CallStack.around(send.site(), send.frame()).stream().limit(1))
            .map(level -> level.statement().site())
            .toList();
    return work.calls()
        .filter(call -> !isAllowed(call) && work.writesBefore(call.at()))
        .filter(call -> sends.stream().noneMatch(call.at()::isWithin))
        .map(call -> beforeCommit(call.name(), call.site()));
  }

  private boolean isAllowed(Call call) {
    String type = call.type();
    if (call.frame().ownDetachments() > 0) {
      return false;
    } else if (type.isEmpty()) {
      return !isDropped(call.site())
          || LibraryMethod.CHANGES.has(call.method())
          || ReportingMethods.contains(call.method());
    }
    return isAccess(call.at())
        || isOfDatabase(type)
        || !type.contains(".")
        || DatabaseAccess.declared(type, call.at()).isPresent()
        || startsWithAny(type, NEUTRAL)
        || (HARMLESS.contains(type) && (!isSensitive(type) || !isDropped(call.site())));
  }

  private boolean isAccess(Occurrence call) {
    return work.accesses().stream().anyMatch(access -> access.at().place().equals(call.place()));
  }

  private boolean isDropped(Site call) {
    return work.code().trace().meanings().isDropped(call);
  }

  private static boolean isSensitive(String type) {
    return startsWithAny(type, SENSITIVE) && !startsWithAny(type, NEUTRAL);
  }

  private static boolean startsWithAny(String type, Set<String> prefixes) {
    return prefixes.stream().anyMatch(type::startsWith);
  }

  /** Returns the obstacle of a call. Its step adds the place only where no class identifies it. */
  private static InboxObstacle beforeCommit(String name, Site site) {
    String place = name.contains(".") ? "" : " (" + site.briefly() + ")";
    return new InboxObstacle(
        "In the transaction of the inbox, '%s' (%s) runs before the writes have committed."
            .formatted(name, site.briefly()),
        "Keep '%s'%s out of that transaction; later writes need their own.".formatted(name, place));
  }
}
