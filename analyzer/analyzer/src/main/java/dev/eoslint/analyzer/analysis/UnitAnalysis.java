package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.analysis.call.CallSurvey;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.ModulePart;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.entry.EntryPoints;
import dev.eoslint.analyzer.engine.entry.RelevanceFilter;
import dev.eoslint.analyzer.engine.interpreter.Budget;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.jdk.JdkSemantics;
import dev.eoslint.analyzer.engine.spi.CompositeFramework;
import dev.eoslint.analyzer.engine.spi.EventRoutes;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.environment.JarClasses;
import dev.eoslint.analyzer.environment.VariableSearch;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.infra.deployment.AskedEnvironment;
import dev.eoslint.analyzer.link.Attribution;
import dev.eoslint.analyzer.link.ModelAssembly;
import dev.eoslint.analyzer.link.VariableDefaults;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.ShallowListeners;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.receiver.KeyReceivers;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the dialects on one {@link AnalysisUnit}, with an interpreter and symbols of its own. */
final class UnitAnalysis {
  private final Workspace workspace;
  private final FactCollector facts = new FactCollector();
  private final List<LibrarySemantics> semantics = new ArrayList<>();
  private final Configurations configurations;
  private final JavaProject project;
  private final Set<SourceFile> own;
  private final List<String> programs;
  private final Set<Site> claimedMethods;
  private final ModuleContext context;
  private final JavaFrontend frontend;
  private final KafkaVersions versions;

  private UnitAnalysis(
      UnitInputs inputs,
      Workspace workspace,
      SourceTree sources,
      ConfigurationFiles configuration,
      GeneratedSources generated,
      AskedEnvironment environment,
      KeyReceivers receivers,
      ModulePart part) {
    this.programs = part.programs();
    Set<SourceFile> foreign = part.foreign();
    AnalysisUnit unit = inputs.unit();
    Claims claimed = inputs.claimed();
    this.versions = inputs.versions();
    this.claimedMethods = claimed.methods();
    this.workspace = workspace;
    this.frontend = new JavaFrontend(sources);
    ModuleFiles files = workspace.files().readingFrom(sources);
    SourceTree tree = files.treeOf(unit.classPath());
    this.project =
        new JavaProject(
            tree,
            foreign,
            frontend,
            name -> semantics.stream().anyMatch(each -> each.knowsType(name)),
            new UnitOutlines(tree, inputs.classPath(), generated));
    Configurations withoutJars =
        new Configurations(
            unit,
            workspace.modules(),
            files,
            configuration,
            environment,
            inputs.activeProfiles(),
            withFilesOf(foreign, claimed.files(), project),
            project,
            JarClasses.NONE);
    this.own =
        workspace
            .files()
            .of(unit.members())
            .filter(file -> !file.isInLibrary() && !claimed.files().contains(file.path()))
            .filter(file -> !foreign.contains(file))
            .collect(Collectors.toSet());
    ModuleContext initial =
        new ModuleContext(
            unit,
            project,
            withoutJars,
            workspace.modules(),
            workspace.libraries().constants(),
            workspace.libraries().keys(),
            versions,
            workspace.classPathOf(unit),
            inputs.demand(),
            workspace.progress(),
            facts,
            receivers);
    // As in Spring, the conditions of a class are decided before it adds its property sources.
    this.configurations = withoutJars.with(Dialects.jarClasses(initial));
    this.context = initial.with(configurations);
  }

  /** A file that only the code of another part names holds no stray settings of this one. */
  private static Set<String> withFilesOf(
      Set<SourceFile> foreign, Set<String> claimed, JavaProject project) {
    if (foreign.isEmpty()) {
      return claimed;
    }
    Stream<String> named =
        project.sources().files().stream()
            .filter(Configurations::isRelevant)
            .filter(file -> !project.mentions(file.name() + '"'))
            .filter(file ->
                foreign.stream()
                    .anyMatch(code -> project.contentOf(code).contains(file.name() + '"')))
            .map(SourceFile::path);
    return Stream.concat(claimed.stream(), named).collect(Collectors.toSet());
  }

  /**
   * Analyses a unit, and reads files only through {@code sources}, {@code configuration} and {@code
   * receivers}. If a dialect fails, the unit has no facts: half of them could give false findings.
   */
  static UnitFacts run(
      UnitInputs inputs,
      Workspace workspace,
      SourceTree sources,
      ConfigurationFiles configuration,
      GeneratedSources generated,
      AskedEnvironment environment,
      KeyReceivers receivers) {
    Function<ModulePart, UnitAnalysis> of =
        part ->
            new UnitAnalysis(
                inputs, workspace, sources, configuration, generated, environment, receivers, part);
    Supplier<UnitAnalysis> ofWhole = () -> of.apply(ModulePart.WHOLE);
    UnitAnalysis whole = ofWhole.get();
    try {
      // The division gets symbols of its own: it resolves names before the dialects list theirs.
      return Dialects.partsOf(whole.project, () -> ofWhole.get().context).stream()
          .map(part -> deepEnough(of.apply(part), () -> of.apply(part)))
          .reduce(UnitFacts::and)
          .orElseGet(() -> deepEnough(whole, ofWhole));
    } catch (CancellationException cancelled) {
      throw cancelled;
    } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError fault) {
      return whole.failed(inputs, fault);
    }
  }

  /** Repeats an analysis until no listener has skipped a call that matters. */
  private static UnitFacts deepEnough(UnitAnalysis first, Supplier<UnitAnalysis> again) {
    Set<Site> inDepth = new HashSet<>();
    for (UnitAnalysis analysis = first; ; analysis = again.get()) {
      UnitFacts facts = analysis.run(inDepth);
      if (!inDepth.addAll(analysis.facts.flows().tooShallow())) {
        return facts;
      }
    }
  }

  /** Returns the facts of a unit whose analysis was abandoned. */
  static UnitFacts abandoned(UnitInputs inputs, Workspace workspace) {
    KafkaApplication empty =
        new ModelAssembly(
                new FactCollector(),
                new Attribution(inputs.unit(), workspace.modules()),
                VariableDefaults.NONE)
            .assemble(workspace.libraries().keys(), inputs.versions());
    return new UnitFacts(
        empty, Claims.NONE, List.of(), List.of(), Set.of(), Map.of(), List.of(), Optional.empty());
  }

  private UnitFacts failed(UnitInputs inputs, Throwable fault) {
    String place =
        workspace
            .files()
            .of(context.unit().classPath())
            .filter(SourceFile::matters)
            .findFirst()
            .map(SourceFile::path)
            .orElse(".");
    Notice notice =
        Notice.ofFault(Site.startOf(place), "The module of this file was not checked", fault);
    return abandoned(inputs, workspace).withNotice(notice);
  }

  private KafkaApplication model(FactCollector collected) {
    VariableSearch search = new VariableSearch(configurations);
    if (collected.consumers().stream().anyMatch(consumer -> !consumer.isComplete())
        && !configurations.springEnvironment().complete()
        && new ConfigServer(project, search, collected).isOnlyUnseenSource()) {
      collected.markOnlyImportsUnseen();
    }
    return new ModelAssembly(
            collected,
            new Attribution(context.unit(), workspace.modules()),
            new VariableDefaults(
                search::maybeSet, search::onlyDefinition, configurations::isLoadedAsProperties))
        .assemble(workspace.libraries().keys(), versions);
  }

  /** Takes the entries of the listeners in which no call may be skipped. */
  private UnitFacts run(Set<Site> inDepth) {
    List<DialectSession> sessions =
        workspace.dialects().stream().map(dialect -> dialect.open(context)).toList();
    sessions.forEach(session -> semantics.addAll(session.semantics()));
    semantics.add(new JdkSemantics(configurations, configurations));
    Triggers triggers = Dialects.triggers(workspace.dialects());
    Predicate<SourceFile> started =
        file -> isShared(file) && sessions.stream().anyMatch(session -> session.starts(file));
    EntryPoints entries =
        EntryPoints.of(
            project,
            new RelevanceFilter(triggers.clients(), triggers.hints()),
            semantics.stream()
                .filter(EventRoutes.class::isInstance)
                .map(EventRoutes.class::cast)
                .toList(),
            file -> own.contains(file) || file.isInLibrary() || started.test(file),
            this::isShared);
    Interpreter interpreter =
        new Interpreter(
            project,
            entries.callers(),
            semantics,
            new CompositeFramework(
                sessions.stream().flatMap(session -> session.frameworks().stream()).toList()),
            workspace.progress());

    interpreter.recordInto(() -> facts.trace().recording());
    sessions.forEach(session -> interpreter.enclose(session.statementScopes()));
    interpreter.skipCalls(new ShallowListeners(facts, project, context.demand(), inDepth));
    List<MethodSymbol> methods =
        entries.files().stream()
            .filter(own::contains)
            .flatMap(file -> entries.in(file).stream())
            .filter(method -> !isClaimed(method))
            // The methods between a loop and its poll are no entry points, so names do not order
            // them.
            .sorted(Comparator.comparing(method -> !entries.repeatsPoll(method)))
            .toList();
    runMains(methods, interpreter);
    sessions.forEach(session -> session.runEntryPoints(interpreter));
    SharedCode shared =
        new SharedCode(
            project,
            entries,
            own::contains,
            started,
            new OtherServices(project, this::isOfOtherService),
            triggers.clients());
    runRemaining(
        Stream.concat(shared.calledByFramework(entries), methods.stream()).toList(), interpreter);
    Set<String> claimed = runSharedCode(shared, entries, interpreter);
    sessions.forEach(session ->
        session.runUnreached(
            interpreter,
            file -> own.contains(file) || claimed.contains(file.path()),
            this::isClaimed));
    entries.types().stream()
        .filter(type -> type.source().filter(own::contains).isPresent())
        .forEach(type ->
            interpreter.createUnreadClients(type, () -> facts.startExecution(Optional.empty())));
    sessions.forEach(DialectSession::finish);
    sessions.forEach(DialectSession::conclude);
    facts.sightings().stream()
        .filter(client -> client.programs().isEmpty())
        .forEach(client -> client.belongsToPrograms(programs));

    CallSurvey.of(facts, project, configurations, Dialects.mappedStatements(project))
        .forEach(facts::see);
    claimed.addAll(configurations.loadedByCode());
    interpreter.exhaustedRoots().forEach(method -> facts.addGap(exhausted(method)));
    return new UnitFacts(
        model(facts),
        new Claims(claimed, shared.helpersAmong(interpreter.enteredMethods())),
        facts.gaps(),
        Stream.of(frontend.notices(), interpreter.faults(), configurations.hoconFiles().notices())
            .flatMap(List::stream)
            .toList(),
        frontend.parsedFiles(),
        Map.of(context.unit().main(), facts.flows().lacking()),
        List.of(),
        Optional.empty());
  }

  private boolean isShared(SourceFile file) {
    return !own.contains(file) && !file.isInLibrary() && !isOfOtherService(file);
  }

  private boolean isOfOtherService(SourceFile file) {
    return !own.contains(file)
        && !file.isInLibrary()
        && workspace.modules().isService(workspace.modules().owning(file.path()));
  }

  private boolean isClaimed(MethodSymbol method) {
    return claimedMethods.contains(method.declaration().nameSite());
  }

  private void runMains(List<MethodSymbol> methods, Interpreter interpreter) {
    for (MethodSymbol method : methods) {
      if (EntryPoints.isMain(method)) {
        facts.startExecution(Optional.of(method.owner().qualifiedName()));
        interpreter.runRoot(method, List.of());
      }
    }
  }

  private void runRemaining(List<MethodSymbol> methods, Interpreter interpreter) {
    interpreter.runRemaining(methods, () -> facts.startExecution(Optional.empty()));
  }

  /** Returns the paths of the shared files that were run. */
  private Set<String> runSharedCode(
      SharedCode shared, EntryPoints entries, Interpreter interpreter) {
    Set<String> paths = new HashSet<>();
    List<SourceFile> used = shared.takeUsed(interpreter.enteredMethods());
    while (!used.isEmpty()) {
      used.forEach(file -> paths.add(file.path()));
      List<MethodSymbol> methods =
          used.stream().flatMap(file -> entries.in(file).stream()).toList();
      runMains(methods, interpreter);
      runRemaining(methods, interpreter);
      used = shared.takeUsed(interpreter.enteredMethods());
    }
    return paths;
  }

  private static CoverageGap exhausted(MethodSymbol entryPoint) {
    return new CoverageGap(
        entryPoint.declaration().nameSite(),
        CoverageGap.Kind.BUDGET_EXHAUSTED,
        "Only the first "
            + Budget.STEPS
            + " steps of '"
            + entryPoint.displayName()
            + "' and the code it calls were checked.",
        "Move its Kafka calls into a smaller method, or review them manually.");
  }
}
