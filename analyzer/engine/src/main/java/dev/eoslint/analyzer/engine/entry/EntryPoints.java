package dev.eoslint.analyzer.engine.entry;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.EventRoutes;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the methods at which the interpreter can start: main methods and those that seem to lead to
 * a Kafka client. It looks in the files that use clients and in the files that call these.
 */
public final class EntryPoints {
  private static final Set<String> BEGINS = Set.of("beginTransaction", "executeInTransaction");
  private static final Set<String> CONSUMERS = Set.of("KafkaConsumer", "ConsumerRecords");
  private static final Set<String> THREADS = ApiTables.names("thread-starters");

  private final JavaProject project;
  private final ClientCallers callers;
  private final Map<SourceFile, List<TypeSymbol>> files = new LinkedHashMap<>();
  private final Set<TypeSymbol> outer = new HashSet<>();
  private final Set<MethodSymbol> loops = new HashSet<>();
  private final Set<String> soughtEvents = new HashSet<>();
  private final RelevanceFilter filter;

  private EntryPoints(JavaProject project, RelevanceFilter filter) {
    this.project = project;
    this.filter = filter;
    this.callers = new ClientCallers(filter);
  }

  /**
   * Finds the entry points of a class path.
   *
   * @param own the files in which callers are looked for
   */
  public static EntryPoints of(
      JavaProject project, RelevanceFilter filter, Predicate<SourceFile> own) {
    return of(project, filter, List.of(), own, file -> false);
  }

  /**
   * Finds the same, and the code that reaches a client by publishing an event.
   *
   * @param shared the files that other applications have too, and that run only if they are called
   */
  public static EntryPoints of(
      JavaProject project,
      RelevanceFilter filter,
      List<EventRoutes> events,
      Predicate<SourceFile> own,
      Predicate<SourceFile> shared) {
    EntryPoints entries = new EntryPoints(project, filter);
    ClientUsers users = new ClientUsers(project, entries.callers);
    Predicate<SourceFile> unseen = own.and(file -> !entries.files.containsKey(file));
    List<TypeSymbol> withClients = entries.include(filter.filesOf(project).stream(), filter);
    entries.include(users.direct(entries.types(), unseen), filter.withoutHints());
    entries.includeCallersOfTransactions(users, unseen);
    // No method of a library or of shared code is an entry point, so the application's calls of it
    // must be found, however indirect.
    Predicate<SourceFile> between = unseen.or(shared.and(file -> !entries.files.containsKey(file)));
    List<TypeSymbol> onlyCalled = onlyCalled(entries.types(), shared);
    while (!onlyCalled.isEmpty()) {
      onlyCalled =
          onlyCalled(
              entries.include(users.virtual(onlyCalled, between), filter.withoutHints()), shared);
    }
    // Callers further out matter only if they add something, such as a transaction around the call,
    // or the order of calls that a main method shows.
    List<String> words =
        Stream.concat(
                Stream.of("main"), events.stream().flatMap(each -> each.listenerWords().stream()))
            .toList();
    Predicate<SourceFile> hinted =
        unseen.and(filter.hinted(project).or(project.sources().perhapsContaining(words)));
    List<TypeSymbol> reached = entries.types();
    while (!reached.isEmpty()) {
      List<TypeSymbol> added =
          entries.include(users.virtual(reached, hinted), filter.withoutHints());
      while (!added.isEmpty()) {
        entries.outer.addAll(added);
        added = entries.include(users.direct(added, hinted), filter.withoutHints());
      }
      reached = entries.includePublishers(events, own);
    }
    entries.loops.addAll(
        new PollLoops(entries.callers, method -> entries.includeUsers(users.of(method, own)))
            .around(withClients));
    return entries;
  }

  /**
   * Includes the code that calls a producer's transactions through an interface, and further out
   * the code that starts threads or answers requests. It shows how often they begin, and on which
   * threads. Code that also polls is left to {@link PollLoops}, which starts at the loop.
   */
  private void includeCallersOfTransactions(ClientUsers users, Predicate<SourceFile> unseen) {
    Predicate<SourceFile> begins = using(BEGINS).and(using(CONSUMERS).negate());
    List<TypeSymbol> owners =
        types().stream().filter(type -> type.source().filter(begins).isPresent()).toList();
    Predicate<SourceFile> any = unseen.or(files::containsKey);
    List<TypeSymbol> added = include(users.virtual(owners, any), filter.withoutHints());
    while (!added.isEmpty()) {
      added = include(users.virtual(added, unseen.and(using(THREADS))), filter.withoutHints());
    }
  }

  private Predicate<SourceFile> using(Set<String> words) {
    return project
        .sources()
        .perhapsContaining(List.copyOf(new TreeSet<>(words)))
        .and(file -> project.frontend().usesOneOf(file, words));
  }

  /**
   * Includes the code whose events go to a listener that leads to a client, and returns its types.
   * It looks for each event once.
   */
  private List<TypeSymbol> includePublishers(List<EventRoutes> events, Predicate<SourceFile> own) {
    List<String> words =
        types().stream()
            .flatMap(TypeSymbol::declaredMethods)
            .filter(callers::contains)
            .flatMap(
                method -> events.stream().flatMap(each -> each.publisherWordsOf(method).stream()))
            .filter(soughtEvents::add)
            .toList();
    List<SourceFile> publishers =
        words.stream()
            .flatMap(word -> project.sources().javaFilesPerhapsContaining(word).stream())
            .distinct()
            .filter(file -> own.test(file) && !file.test() && !file.isInLibrary())
            .filter(file -> project.frontend().usesOneOf(file, Set.copyOf(words)))
            .toList();
    publishers.stream()
        .filter(file -> !files.containsKey(file))
        .forEach(file -> outer.addAll(project.typesIn(file)));
    return include(publishers.stream(), new RelevanceFilter(filter.ofFiles(), words));
  }

  private static List<TypeSymbol> onlyCalled(List<TypeSymbol> types, Predicate<SourceFile> shared) {
    return types.stream()
        .filter(type -> type.source().filter(shared.or(SourceFile::isInLibrary)).isPresent())
        .toList();
  }

  /** Returns the types of {@code found}. Those that are new only have their poll loops to add. */
  private List<TypeSymbol> includeUsers(Stream<SourceFile> found) {
    List<SourceFile> all = found.distinct().toList();
    outer.addAll(
        include(all.stream().filter(file -> !files.containsKey(file)), filter.withoutHints()));
    return all.stream().flatMap(file -> project.typesIn(file).stream()).toList();
  }

  /** Returns whether {@code method} has a loop around a call that polls further in. */
  public boolean repeatsPoll(MethodSymbol method) {
    return loops.contains(method);
  }

  @CanIgnoreReturnValue
  private List<TypeSymbol> include(Stream<SourceFile> found, RelevanceFilter seeds) {
    List<SourceFile> sorted =
        found.distinct().sorted(Comparator.comparing(SourceFile::path)).toList();
    project.parseAhead(sorted);
    List<TypeSymbol> types = new ArrayList<>();
    for (SourceFile file : sorted) {
      types.addAll(files.computeIfAbsent(file, project::typesIn));
    }
    if (!types.isEmpty()) {
      callers.include(types, seeds);
    }
    return types;
  }

  /** Returns the files that can have entry points, those with clients first. */
  public List<SourceFile> files() {
    return List.copyOf(files.keySet());
  }

  /** Returns the types of those files. */
  public List<TypeSymbol> types() {
    return files.values().stream().flatMap(List::stream).toList();
  }

  /** Returns the methods that seem to lead to a client. */
  public ClientCallers callers() {
    return callers;
  }

  /** Returns the entry points in one of {@link #files()}, in source order. */
  public List<MethodSymbol> in(SourceFile file) {
    List<TypeSymbol> types = files.getOrDefault(file, List.of());
    Set<String> mentioned = new HashSet<>();
    types.forEach(type -> mentioned.addAll(CalledNames.in(type.declaration())));
    return types.stream()
        .flatMap(
            type -> type.declaredMethods(method -> hasCode(method) && !isDead(method, mentioned)))
        .filter(method ->
            outer.contains(method.owner())
                ? repeatsPoll(method)
                    || (callers.contains(method) && (filter.marks(method) || isMain(method)))
                : isNearClient(method))
        .toList();
  }

  private static boolean hasCode(Method method) {
    return !method.isGenerated()
        && method.body().filter(body -> !body.statements().isEmpty()).isPresent();
  }

  /** Nothing runs a private method that its file does not mention, unless an annotation says so. */
  private static boolean isDead(Method method, Set<String> mentioned) {
    return method.isPrivateHelper() && !mentioned.contains(method.name());
  }

  /** What a class with clients closes can be one of them, whatever its declared type. */
  private boolean isNearClient(MethodSymbol method) {
    return callers.contains(method)
        || isMain(method)
        || (callers.containsMemberOf(method.owner())
            && CalledNames.in(method.declaration()).contains("close"));
  }

  /** Returns whether a program starts with {@code method}. */
  public static boolean isMain(MethodSymbol method) {
    // The launcher prefers main(String[]) to main().
    return method.declaration().isMain()
        && (!method.declaration().parameters().isEmpty()
            || method.owner().declaration().methods("main", 1).stream().noneMatch(Method::isMain));
  }
}
