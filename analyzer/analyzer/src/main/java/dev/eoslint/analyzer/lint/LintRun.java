package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.AnalysisCache;
import dev.eoslint.analyzer.analysis.ClassPaths;
import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.analysis.ReadOptions;
import dev.eoslint.analyzer.analysis.UnitModels;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.fix.Fixes;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.kotlin.ClassLocations;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.account.MainCheckSurvey;
import dev.eoslint.analyzer.lint.peer.Neighborhood;
import dev.eoslint.analyzer.lint.peer.OwnMap;
import dev.eoslint.analyzer.lint.peer.PeerFiles;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.ListenerAdviser;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SkippedKafkaFile;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceReader;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.verdict.NamedPipeline;
import dev.eoslint.analyzer.verdict.ServiceSurvey;
import dev.eoslint.analyzer.verdict.Verdicts;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run over one tree, from its files to its result. */
final class LintRun {

  static final Site NO_FILE = Site.startOf(".");

  private final Map<String, Rule> rules;
  private final RuleCatalogue catalogue;
  private final Linter.ReadingStep reading;
  private final LintRequest request;
  private final Predicate<Path> focus;
  private final Selection selection;
  private final LintSettings settings;
  private final List<RuleDescription> active;

  private final Demands demands;
  private final Set<Notice> notices = new TreeSet<>();

  private PeerFiles peerFiles = PeerFiles.NONE;
  private Redaction redaction = new Redaction(SecretMask.NONE);

  LintRun(
      Map<String, Rule> rules,
      RuleCatalogue catalogue,
      Linter.ReadingStep reading,
      LintRequest request,
      Predicate<Path> focus) {
    this.rules = rules;
    this.catalogue = catalogue;
    this.reading = reading;
    this.request = request;
    this.focus = focus;
    this.selection = new Selection(request);
    this.settings = SettingsFile.relativeTo(request.root(), request.settings());
    this.active = catalogue.active(settings);
    this.demands = new Demands(rules, active, settings);
  }

  /** Reads the maps of the peers. It comes first, as they are not among the files of the run. */
  PeerFiles readPeers(PeerFiles earlier) {
    peerFiles =
        PeerFiles.read(
            request.root().normalize(),
            request.home().normalize(),
            settings.runtime().peers(),
            earlier);
    return peerFiles;
  }

  /** Returns which files the run needs. */
  SourceRequest scope() {
    return new SourceRequest(
        request.root(),
        selection.toRead(),
        settings.withExcludes(peerFiles.inRoot()).excludes(),
        reading.triggerWords(),
        settings.includeTests(),
        ConfigurationOption.filesOf(request));
  }

  /** Returns the result, with those findings below the minimum severity that it has met. */
  LintResult result(Project project, SourceReader reader, AnalysisCache cache, Progress progress) {
    boolean promised =
        !settings.guarantees().isEmpty() || PromiseComment.mayBeIn(project.sources());
    return result(project, reader, cache, progress, demands.initial(promised));
  }

  private LintResult result(
      Project project, SourceReader reader, AnalysisCache cache, Progress progress, Demand demand) {
    notices.clear();
    SourceTree sources = project.sources();
    List<SourceFile> reported =
        sources.files().stream().filter(file -> selection.contains(file.path())).toList();
    ReadApplication read =
        reading.read(
            project,
            reported.stream().filter(file -> focus.test(file.location())).toList(),
            settings,
            new ReadOptions(
                settings.kafkaVersion(),
                settings.runtime(),
                progress,
                cache,
                classPaths(project),
                new ClassLocations(
                    request.modules(), settings.libraries().classes(), request.buffers()),
                demand));
    progress.checkCancelled();
    redaction = new Redaction(SecretSearch.of(read.application(), sources));
    Neighborhood neighborhood = neighborhood(project, read);
    KafkaApplication amongPeers = read.application().withPeers(neighborhood.peers());
    List<DeployedModel> deployed =
        read.deployed().stream().map(each -> each.withPeers(amongPeers.peers())).toList();
    notices.addAll(sources.notices());
    notices.addAll(read.notices());
    notices.addAll(IneffectiveSettings.in(settings, sources));
    List<PromiseComment> comments = PromiseComment.in(sources, read.kotlin());
    Supplier<Promises> promises = promises(deployed, read, sources, comments);
    boolean promised = !comments.isEmpty() || !settings.guarantees().isEmpty();
    SettingPlaces profiles = new SettingPlaces(amongPeers);
    MitigationPolicy mitigationPolicy =
        new MitigationPolicy(
            amongPeers.flows(),
            flow -> promised && promises.get().rulesOutLoss(flow),
            profiles::isLocal,
            new NewerReleases(read.newerReleases(), amongPeers));
    FindingMaker findings =
        new FindingMaker(
            settings,
            problem ->
                promised && mitigationPolicy.flowsOf(problem).anyMatch(promises.get()::covers));
    LibraryProblems libraries = new LibraryProblems(amongPeers.flows(), amongPeers.peers());
    RuleRunner runner =
        new RuleRunner(
            active, mitigationPolicy, libraries, findings, read.unattached(), notices::add);
    List<Finding> judged = runner.judge(rules, deployed);
    Demand wider = demands.widened(demand, judged, amongPeers.flows());
    if (!wider.equals(demand)) {
      return result(project, reader, cache, progress, wider);
    }
    judged.addAll(
        runner.judge(
            UnmetGuarantee.class,
            () -> promised ? UnmetGuarantee.in(promises.get(), read.lacksLibraries()) : List.of()));
    List<Finding> onModel = List.copyOf(judged);
    FindingOwners owners = owners(onModel, runner, read, amongPeers);
    Predicate<Finding> isReported =
        finding -> isEnabled(finding) && owners.isSelected(finding, selection::contains);
    Predicate<Site> covered = selection::coversAllOf;
    judged.addAll(
        runner.judge(
            UnmatchedGuarantee.class,
            () -> promised ? UnmatchedGuarantee.in(promises.get(), covered) : List.of()));
    boolean allRead = unusedIsCertain();
    Judged verdicts = verdicts(promises);
    notices.removeIf(notice ->
        !notice.site().equals(NO_FILE)
            && !isOwnAndSelected(notice.site())
            && settings.runtime().configuration().stream()
                .noneMatch(each -> each.site().equals(notice.site())));
    CoverageSurvey survey = new CoverageSurvey(sources, selection::contains);
    VerdictGaps listed = survey.listed(read, notices, verdicts.flows(), verdicts.reported());
    Set<String> partialRules = demands.unfinished(amongPeers.flows());
    Coverage coverage =
        survey.of(read.application(), listed, verdicts.reported()).withPartialRules(partialRules);
    boolean usesKafka = read.usesKafka() || coverage.hasUnsupportedCode();
    Optional<SkippedKafkaFile> skipped =
        usesKafka ? Optional.empty() : reader.skippedKafkaFile(sources);
    if (coverage.gaps().isEmpty()) {
      coverage =
          coverage.withGaps(
              skipped
                  .flatMap(SkippedKafkaFile::gap)
                  .filter(gap -> isOwnAndSelected(gap.site()))
                  .stream()
                  .toList());
    }
    SuppressionStep.Result silenced =
        new SuppressionStep(catalogue, runner, sources, read, adviser(), settings.gate())
            .run(
                judged,
                mainChecks(
                    read, deployed, withGapsOfLibraries(coverage, read, sources, verdicts), judged),
                allRead,
                partialRules);
    Suppressions divided = silenced.findings();
    MainCheckAccount account =
        silenced
            .items()
            .accountOf(
                finding -> owners.isSelected(finding, selection::contains),
                site -> selection.contains(site.file()),
                place -> owners.uncheckedFor(place).stream().anyMatch(selection::contains));
    List<Finding> open =
        divided.open().stream()
            .filter(this::isEnabled)
            .filter(finding -> !Demands.awaitsSearch(finding, amongPeers.flows()))
            .toList();
    Mistakes mistakes =
        new Mistakes(
            amongPeers, runner.problems(), runner.byDefault(), profiles, read.lacksLibraries());
    RepeatedMistakes repeatedMistakes =
        new RepeatedMistakes(amongPeers, new MissingLines(runner.problems()));
    // A peer that cannot be read concerns every path, and is no gap in this repository.
    notices.addAll(neighborhood.notices());
    // A comment outside the selection may look unused only because its module was not analyzed.
    List<Finding> outside =
        open.stream().filter(isReported.negate()).filter(onModel::contains).toList();
    return new LintResult(
        sources.root(),
        repeatedMistakes.fold(open.stream().filter(isReported).toList(), mistakes),
        divided.suppressed().stream()
            .filter(suppressed -> isReported.test(suppressed.finding()))
            .sorted(Comparator.comparing(SuppressedFinding::finding))
            .toList(),
        List.copyOf(notices),
        active,
        summary(reported, read, usesKafka || skipped.isPresent()),
        read.withLibraries(),
        new GapsWithFinding(judged.stream().filter(isReported).toList())
            .setApartIn(coverage, listed)
            .withMainChecks(account),
        settings.docsUrl(),
        KnownFindings.NONE,
        Guarantees.of(
            verdicts.reported(), neighborhood, () -> promises.get().inspections(redaction::of)),
        Fixes.of(read.application(), sources, runner.problems(), open),
        mistakes,
        owners.withOutside(repeatedMistakes.fold(outside, mistakes)));
  }

  private Optional<ListenerAdviser> adviser() {
    return rules.values().stream()
        .filter(ListenerAdviser.class::isInstance)
        .map(ListenerAdviser.class::cast)
        .findFirst();
  }

  private FindingOwners owners(
      List<Finding> findings, RuleRunner runner, ReadApplication read, KafkaApplication whole) {
    UnitModels units = read.units();
    return FindingOwners.of(
        findings,
        new HarmedModules(
            units,
            whole,
            (rule, model) -> DeepStack.call(() -> runner.judgeAgain(rule, rules, model)),
            model -> DeepStack.call(() -> MainCheckSurvey.uncheckedIn(model, read, findings))),
        new EffectCallers(
            whole.flows(),
            finding -> runner.unmerged(finding).stream().map(redaction::of).toList(),
            units::applicationsWith));
  }

  private Neighborhood neighborhood(Project project, ReadApplication read) {
    Map<String, String> projects = project.buildFiles().ids();
    UnaryOperator<String> mask = redaction::of;
    return new Neighborhood(
        Optional.ofNullable(projects.get(selection.home())).map(mask),
        () ->
            ServiceSurvey.of(
                read.application(), read.deployed(), mask, this::fromHome, selection::contains),
        peerFiles,
        () ->
            new OwnMap(
                project.sources(),
                request.home().normalize(),
                projects,
                ServiceSurvey.of(
                    read.application(),
                    read.deployed(),
                    mask,
                    UnaryOperator.identity(),
                    file -> true)));
  }

  /** Returns the result of this run without the secrets that it has met. */
  LintResult redacted(LintResult result) {
    return redaction.of(result);
  }

  /** What cannot be read in a library fails no run: it is a gap of the pipelines that need it. */
  private boolean isOwnAndSelected(Site site) {
    return site.library().isEmpty() && selection.contains(site.file());
  }

  private String fromHome(String folder) {
    return Folders.inside(selection.home(), folder);
  }

  private ClassPaths classPaths(Project project) {
    LibrarySettings libraries = settings.libraries();
    Map<String, List<Path>> ofModules = new HashMap<>();
    for (ResolvedModule module : request.modules()) {
      Path folder = module.folder().normalize();
      if (!module.classPath().isEmpty() && folder.startsWith(request.root())) {
        ofModules.put(TreePath.of(request.root(), folder).toString(), module.classPath());
      }
    }
    if (libraries.read() && request.modules().isEmpty() && libraries.classPath().isEmpty()) {
      ofModules.putAll(
          RecordedClassPaths.of(project, libraries.builtIn().orElse(request.root()), notices::add));
    }
    return libraries.read()
        ? new ClassPaths(
            ofModules,
            libraries.classPath(),
            settings.clients().stream().map(DeclaredClient::type).collect(Collectors.toSet()),
            libraries.cache(),
            libraries.builtIn().or(() -> Optional.of(request.root())))
        : ClassPaths.NONE;
  }

  /** The flows of all pipelines, and the verdicts of those that the run reports on. */
  private record Judged(List<Flow> flows, List<PipelineVerdict> reported) {}

  /** The findings do not depend on the verdicts, and outlast a failure of these. */
  private Judged verdicts(Supplier<Promises> promises) {
    try {
      return new Judged(
          promises.get().pipelines().stream().flatMap(each -> each.flows().stream()).toList(),
          promises.get().judge(this::isReported));
    } catch (RuntimeException | StackOverflowError fault) {
      notices.add(Notice.ofFault(NO_FILE, "The verdicts were not worked out", fault));
      return new Judged(List.of(), List.of());
    }
  }

  private Supplier<Promises> promises(
      List<DeployedModel> deployed,
      ReadApplication read,
      SourceTree sources,
      List<PromiseComment> comments) {
    List<Notice> all = List.copyOf(notices);
    return new Deferred<>(() -> {
      List<CoverageGap> gaps = new CoverageSurvey(sources, file -> true).gaps(read, all);
      Verdicts verdicts = new Verdicts(deployed, gaps, redaction::of, this::fromHome);
      return new Promises(verdicts, comments, settings.guarantees(), selection.home());
    });
  }

  private boolean isReported(NamedPipeline pipeline) {
    return selection.contains(pipeline.first().entry().file());
  }

  /**
   * Returns the reported gaps, and those in the other modules that the selected applications use.
   */
  private List<CoverageGap> withGapsOfLibraries(
      Coverage reported, ReadApplication read, SourceTree sources, Judged verdicts) {
    Set<ApplicationModule> libraries =
        read.units().all().stream()
            .filter(unit -> selection.contains(unit.main().root()))
            .flatMap(unit -> unit.classPath().stream())
            .filter(module -> !selection.contains(module.root()))
            .collect(Collectors.toSet());
    if (libraries.isEmpty()) {
      return reported.gaps();
    }
    Predicate<String> inLibrary =
        file ->
            !selection.contains(file) && libraries.contains(read.units().modules().owning(file));
    CoverageSurvey survey = new CoverageSurvey(sources, inLibrary);
    VerdictGaps listed = survey.listed(read, List.of(), verdicts.flows(), List.of());
    Coverage more = survey.of(read.application(), listed, List.of());
    return Stream.concat(reported.gaps().stream(), more.gaps().stream()).distinct().toList();
  }

  /** The findings do not depend on the items, and outlast a failure of these. */
  private MainCheckAccount mainChecks(
      ReadApplication read,
      List<DeployedModel> deployed,
      List<CoverageGap> gaps,
      List<Finding> judged) {
    try {
      return new MainCheckAccount(
          true,
          MainCheckSurvey.of(
              read,
              deployed,
              gaps,
              judged,
              (rule, file) ->
                  catalogue.reportsIn(rule, file, settings)
                      && !settings
                          .ruleIn(rule, file)
                          .flatMap(RuleSetting::severity)
                          .equals(Optional.of(Severity.INFO))));
    } catch (RuntimeException | StackOverflowError fault) {
      notices.add(Notice.ofFault(NO_FILE, "The main checks were not accounted for", fault));
      return MainCheckAccount.NONE;
    }
  }

  /** What was not read could hold the other half of a problem. */
  private boolean unusedIsCertain() {
    return Stream.concat(notices.stream(), peerFiles.notices().stream())
        .noneMatch(notice -> notice.level() == Notice.Level.INCOMPLETE);
  }

  private boolean isEnabled(Finding finding) {
    return catalogue.reportsIn(finding.rule(), finding.site().file(), settings)
        && finding.confidence().isAtLeast(settings.minimumConfidence());
  }

  private LintSummary summary(List<SourceFile> files, ReadApplication read, boolean usesKafka) {
    int kotlinFiles =
        (int) files.stream().filter(file -> read.kotlin().contains(file.path())).count();
    int javaFiles = count(files, FileKind.JAVA) + kotlinFiles;
    int otherSources = count(files, FileKind.OTHER_JVM_SOURCE) - kotlinFiles;
    return new LintSummary(
        javaFiles,
        files.size() - javaFiles - otherSources,
        read.analyzedFiles(),
        usesKafka,
        selection.home(),
        versionsOf(read.application()),
        settings.gate(),
        settings.minimumSeverity());
  }

  private static Map<String, String> versionsOf(KafkaApplication application) {
    KafkaVersions versions = application.versions();
    Map<String, String> byFolder = new HashMap<>();
    for (Client client : application.clients()) {
      byFolder.putIfAbsent(
          client.module().root(),
          versions
              .shownAt(client.creation())
              .map(Object::toString)
              .orElse("unknown, assumed to be " + versions.assumed()));
    }
    return byFolder;
  }

  private static int count(List<SourceFile> files, FileKind kind) {
    return (int) files.stream().filter(file -> file.kind() == kind).count();
  }
}
