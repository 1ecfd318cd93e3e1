package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.lint.peer.PeerPaths;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.project.BuildFiles;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.MavenInvocation;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates a request so that it applies to a copy of an earlier revision.
 *
 * @param copy the folder of that revision, which holds {@code files}
 */
record EarlierRequest(LintRequest request, LintResult current, Path copy, List<String> files) {

  LintRequest create(Map<String, String> renames, Set<String> added, RuleCatalogue catalogue) {
    LintSettings settings = settings(catalogue);
    RuntimeFacts facts =
        settings
            .runtime()
            .withPeers(peers(settings.runtime(), added))
            .withConfiguration(
                Stream.concat(
                        settings.runtime().configuration().stream(), invokedConfiguration(added))
                    .toList());
    List<ResolvedModule> modules = modules();
    return new LintRequest(
            copy,
            inputs(renames),
            settings.withRuntime(facts).withLibraries(libraries(modules)),
            withInvocations(modules, renames))
        .withHome(inCopy(request.home()));
  }

  /**
   * A module that the build tool no longer speaks for keeps its jars, or their findings were new.
   */
  private LibrarySettings libraries(List<ResolvedModule> kept) {
    LibrarySettings libraries = request.settings().libraries().forCopyOf(request.root());
    Set<Path> folders = kept.stream().map(ResolvedModule::folder).collect(Collectors.toSet());
    Stream<Path> ofOthers =
        request.modules().stream()
            .filter(module -> !folders.contains(inCopy(module.folder())))
            .flatMap(module -> module.classPath().stream());
    return libraries.withClassPath(
        Stream.concat(libraries.classPath().stream(), ofOthers).distinct().toList());
  }

  /**
   * Both revisions are judged by the current rules. The facts in the root's settings file are part
   * of a revision, though: raising {@code instances} is like raising {@code replicas}, and a new
   * entry under {@code guarantees} is like a new comment.
   */
  private LintSettings settings(RuleCatalogue catalogue) {
    RuntimeFacts facts = request.settings().runtime();
    LintSettings settings =
        request
            .settings()
            .withRuntime(
                facts.withConfiguration(
                    facts.configuration().stream()
                        .filter(each -> each.location().isEmpty())
                        .toList()));
    try {
      LintSettings inRoot = request.folders().settings(catalogue);
      if (!inRoot.runtime().equals(settings.runtime())
          || !inRoot.guarantees().equals(settings.guarantees())) {
        return settings;
      }
      LintSettings earlier = new ProjectFolders(copy, inCopy(request.home())).settings(catalogue);
      return settings.withRuntime(earlier.runtime()).withGuarantees(earlier.guarantees());
    } catch (SettingsException invalid) {
      // Failing would block the very change that repairs the file.
      return settings;
    }
  }

  /** A file that is not committed, such as one of another repository, is the same on both sides. */
  private Stream<RuntimeFacts.Configuration> invokedConfiguration(Set<String> added) {
    return request.settings().runtime().configuration().stream()
        .filter(each -> each.location().isPresent() && !added.contains(each.file()))
        .map(each ->
            files.contains(each.file())
                ? new RuntimeFacts.Configuration(
                    each.folder(),
                    each.file(),
                    each.key(),
                    each.site(),
                    Optional.of(FileNames.toString(FileNames.resolve(copy, each.file()))),
                    each.environment())
                : each);
  }

  /**
   * A committed map is part of a revision. Any other is the same on both sides, so that what a
   * neighbor has changed is not blamed on this change.
   */
  private List<RuntimeFacts.PeerEntry> peers(RuntimeFacts facts, Set<String> added) {
    Set<Path> usable = new HashSet<>(current.guarantees().neighborhood().locations());
    added.forEach(file -> usable.remove(FileNames.resolve(request.root(), file)));
    List<RuntimeFacts.PeerEntry> entries = new ArrayList<>();
    for (RuntimeFacts.PeerEntry entry : facts.peers()) {
      Path folder = FileNames.resolve(copy, entry.folder());
      Path original =
          folder.startsWith(copy) ? request.root().resolve(copy.relativize(folder)) : folder;
      for (Path file :
          PeerPaths.find(
              request.root(),
              new RuntimeFacts.PeerEntry(
                  FileNames.toString(original), entry.path(), entry.site()))) {
        if (usable.contains(file)) {
          Path then = Disk.exists(inCopy(file)) ? inCopy(file) : file;
          entries.add(new RuntimeFacts.PeerEntry(FileNames.toString(then), "", entry.site()));
        }
      }
    }
    return entries;
  }

  /**
   * Returns the same inputs, the files that may have been moved into them since, and the other
   * files with findings, whose application may have had another folder.
   */
  private List<Path> inputs(Map<String, String> renames) {
    List<Path> inputs =
        inCopy(request.inputs()).stream()
            .filter(input -> Disk.exists(input, LinkOption.NOFOLLOW_LINKS))
            .toList();
    Set<String> withFindings =
        current.unfolded().stream()
            .map(finding -> finding.site().file())
            .collect(Collectors.toSet());
    Set<String> namesWithFindings =
        withFindings.stream().map(Folders::name).collect(Collectors.toSet());
    Stream<Path> others =
        files.stream()
            .filter(
                file -> namesWithFindings.contains(Folders.name(renames.getOrDefault(file, file))))
            .filter(file ->
                withFindings.contains(file)
                    || !Disk.exists(FileNames.resolve(request.root(), file)))
            .map(file -> FileNames.resolve(copy, file))
            .filter(file -> inputs.stream().noneMatch(file::startsWith));
    return Stream.concat(inputs.stream(), others).toList();
  }

  /**
   * The build tool has resolved only the current dependencies. They hold for the earlier revision
   * too, unless the module's build file showed another Kafka version then.
   */
  private List<ResolvedModule> modules() {
    if (request.modules().isEmpty()) {
      return List.of();
    }
    List<Path> buildFiles =
        files.stream()
            .filter(EarlierRequest::isBuildFile)
            .map(file -> FileNames.resolve(copy, file))
            .toList();
    BuildFiles before =
        BuildFiles.read(
            SourceTree.read(
                new SourceRequest(
                    copy,
                    buildFiles,
                    request.settings().excludes(),
                    TriggerWords.of(List.of(), List.of()),
                    false)));
    BuildFiles now = BuildFiles.read(current.sources());
    Predicate<String> sameVersion =
        folder -> before.kafkaVersionIn(folder).equals(now.kafkaVersionIn(folder));
    return request.modules().stream()
        .filter(module -> sameVersion.test(TreePath.of(request.root(), module.folder()).toString()))
        .map(this::inCopy)
        .toList();
  }

  /**
   * Profiles and properties also hold for a module that had other dependencies or another folder.
   * Without them, an old mistake in a filtered value would be new.
   */
  private List<ResolvedModule> withInvocations(
      List<ResolvedModule> kept, Map<String, String> renames) {
    Map<Path, MavenInvocation> invocations = new HashMap<>();
    for (ResolvedModule module : request.modules()) {
      invocationOf(module).ifPresent(it -> invocations.put(inCopy(module.folder()), it));
    }
    Set<Path> described = kept.stream().map(ResolvedModule::folder).collect(Collectors.toSet());
    List<ResolvedModule> all = new ArrayList<>(kept);
    for (String pom : files.stream().filter(it -> Folders.name(it).equals("pom.xml")).toList()) {
      Path then = FileNames.resolve(copy, Folders.parent(pom));
      Path now = FileNames.resolve(copy, Folders.parent(renames.getOrDefault(pom, pom)));
      MavenInvocation invocation = invocations.get(now);
      if (invocation != null && !described.contains(then)) {
        all.add(ResolvedModule.unresolved(then, invocation));
      }
    }
    return all;
  }

  private Optional<MavenInvocation> invocationOf(ResolvedModule module) {
    return module.invocation().map(it -> it.forCopyOf(request.root()));
  }

  private static boolean isBuildFile(String file) {
    String name = Folders.name(file);
    return name.equals("pom.xml") || name.equals("gradle.properties") || FileKind.GRADLE.isOf(name);
  }

  private ResolvedModule inCopy(ResolvedModule module) {
    return new ResolvedModule(
        inCopy(module.folder()),
        inCopy(module.sourceRoots()),
        inCopy(module.testRoots()),
        inCopy(module.output()),
        module.dependencies(),
        module.managedVersions(),
        module.classPath(),
        inCopy(module.usedModules()),
        module.classes(),
        invocationOf(module),
        module.resolved());
  }

  private List<Path> inCopy(List<Path> paths) {
    return paths.stream().map(this::inCopy).toList();
  }

  private Path inCopy(Path path) {
    return path.startsWith(request.root()) ? copy.resolve(request.root().relativize(path)) : path;
  }
}
