package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.git.GitException;
import dev.eoslint.analyzer.source.ignore.Excludes;
import dev.eoslint.analyzer.source.ignore.GitIgnore;
import dev.eoslint.analyzer.source.ignore.GitIgnores;
import dev.eoslint.analyzer.source.ignore.TrackedFiles;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lists each folder once, without what is ignored or excluded. Entries have the scope that their
 * names suggest.
 *
 * <p>Symbolic links to files inside the root are followed. A linked folder is found under its own
 * path, and nothing outside the root is read.
 */
final class FolderListings {

  /** How many folders are worth a thread that lists them. */
  private static final int FOLDERS_PER_THREAD = 4;

  private static final FoundFile.Content NOT_ON_DISK = new FoundFile.InMemory("");

  private final SourceRequest request;
  private final Set<Path> unsaved;
  private final Excludes excludes;
  private final Notices notices;
  private final Deferred<TrackedFiles> tracked;
  private final Map<String, Listing> listed = new ConcurrentHashMap<>();

  FolderListings(SourceRequest request, Set<Path> unsaved, Notices notices) {
    this.unsaved = unsaved;
    this.request = request;
    this.excludes = new Excludes(request.excludes());
    this.notices = notices;
    this.tracked = new Deferred<>(this::trackedFiles);
  }

  Listing inputs() {
    Listing inputs = new Listing();
    request.inputs().forEach(input -> start(input, inputs));
    return inputs;
  }

  /** Lists folders in parallel. */
  void prefetch(List<Folder> folders) {
    Workers.map(
        folders.stream().filter(folder -> !listed.containsKey(folder.path().toString())).toList(),
        FOLDERS_PER_THREAD,
        this::of);
  }

  Listing of(Folder folder) {
    return listed.computeIfAbsent(folder.path().toString(), path -> list(folder));
  }

  private void start(Path input, Listing found) {
    TreePath path = TreePath.of(request.root(), input);
    try {
      BasicFileAttributes attributes = Disk.readAttributes(input);
      if (!liesInRoot(input)) {
        notices.incomplete(path.toString(), Notices.INPUT_OUTSIDE_ROOT);
      } else if (excludes.excludesFolderAbove(path)) {
        return;
      } else if (attributes.isDirectory()) {
        addFolder(new Folder(path, input, Scope.OTHER, gitIgnoresAbove(path)), found);
      } else if (attributes.isRegularFile()) {
        addNamedFile(path, input, new FoundFile.OnDisk(attributes), found);
      }
    } catch (IOException unreadable) {
      if (unsaved.contains(input)) {
        addNamedFile(path, input, NOT_ON_DISK, found);
      } else {
        notices.incomplete(path.toString(), Notices.INPUT_UNREADABLE);
      }
    }
  }

  private boolean liesInRoot(Path location) throws IOException {
    return Disk.realPath(location).startsWith(Disk.realPath(request.root()));
  }

  private GitIgnores gitIgnoresAbove(TreePath path) {
    GitIgnores ignores = GitIgnores.NONE;
    for (int length = 0; length < path.length(); length++) {
      TreePath folder = path.start(length);
      ignores =
          withGitIgnoreOf(folder, FileNames.resolve(request.root(), folder.toString()), ignores);
    }
    return ignores;
  }

  private GitIgnores withGitIgnoreOf(TreePath folder, Path location, GitIgnores above) {
    Path file = location.resolve(GitIgnore.FILE_NAME);
    if (!Disk.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return above;
    }
    try {

      return above.with(GitIgnore.parse(folder.length(), SourceText.read(file).content()));
    } catch (IOException unreadable) {
      notices.note(folder.child(GitIgnore.FILE_NAME).toString(), Notices.IGNORE_FILE_UNREADABLE);
      return above;
    }
  }

  private boolean liesInTests(TreePath path) {
    for (int index = 1; index < path.length() - 1; index++) {
      if (ProjectLayout.isTestFolder(path.name(index - 1), path.name(index), false)
          && !ProjectLayout.isModuleInSourceFolder(
              FileNames.resolve(request.root(), path.start(index).toString()), path.name(index))) {
        return true;
      }
    }
    return false;
  }

  private Listing list(Folder folder) {
    Listing listing = new Listing();
    List<Path> locations;
    try {
      locations = RelevantFiles.in(folder.location());
    } catch (IOException unreadable) {
      notices.incomplete(folder.path().toString(), Notices.FOLDER_UNREADABLE);
      return listing;
    }
    List<String> entries = locations.stream().map(FileNames::name).toList();
    GitIgnores ignores =
        entries.contains(GitIgnore.FILE_NAME)
            ? withGitIgnoreOf(folder.path(), folder.location(), folder.ignores())
            : folder.ignores();
    Set<String> libraries = LibrarySources.in(folder);
    for (Path location : locations) {
      String name = FileNames.name(location);
      if (!libraries.contains(name)) {
        addEntry(folder, location, entries, ignores, listing);
      }
    }
    if (ProjectLayout.isModule(entries)) {
      addOutputs(folder, ignores, listing);
    }
    for (Path location : unsaved) {
      if (folder.location().equals(location.getParent()) && !locations.contains(location)) {
        TreePath path = folder.path().child(FileNames.name(location));
        if (!ignores.ignores(path, false) || isPackagedOrTracked(path)) {
          addFile(path, location, NOT_ON_DISK, Optional.empty(), listing);
        }
      }
    }
    return listing;
  }

  private void addOutputs(Folder module, GitIgnores ignores, Listing listing) {
    for (String name : ProjectLayout.BUILD_OUTPUT) {
      TreePath path = module.path().child(name);
      if (!ignores.ignores(path, true) && !excludes.excludesFolder(path)) {
        listing.outputs.add(
            new Folder(path, module.location().resolve(name), Scope.SKIPPED, ignores));
      }
    }
  }

  private void addEntry(
      Folder folder, Path location, List<String> siblings, GitIgnores ignores, Listing listing) {
    String name = FileNames.name(location);
    TreePath path = folder.path().child(name);
    try {
      BasicFileAttributes attributes = Disk.readAttributes(location, LinkOption.NOFOLLOW_LINKS);
      boolean irrelevant = attributes.isRegularFile() && FileKind.inTree(name).isEmpty();
      boolean ignored = !irrelevant && ignores.ignores(path, attributes.isDirectory());
      if (irrelevant || (ignored && !isPackagedOrTracked(path))) {
        return;
      }
      if (attributes.isDirectory()) {
        addFolder(
            new Folder(
                path,
                location,
                ProjectLayout.scopeOf(folder, name, siblings),
                ignored ? GitIgnores.ALL : ignores),
            listing);
      } else if (attributes.isRegularFile()) {
        addFile(path, location, new FoundFile.OnDisk(attributes), Optional.empty(), listing);
      } else if (attributes.isSymbolicLink()) {
        addLink(path, location, listing);
      }
    } catch (IOException unreadable) {
      tellUnreadable(path, name, Notices.FILE_UNREADABLE);
    }
  }

  /** Returns whether an entry reaches production whatever {@code .gitignore} says. */
  private boolean isPackagedOrTracked(TreePath path) {
    return ProjectLayout.isPackaged(path) || tracked.get().has(path);
  }

  private TrackedFiles trackedFiles() {
    try {
      return TrackedFiles.below(request.root());
    } catch (GitException missingOrRefusing) {
      notices.note(GitIgnore.FILE_NAME, Notices.TRACKED_FILES_UNKNOWN);
      return TrackedFiles.NONE;
    }
  }

  private void tellUnreadable(TreePath path, String name, String message) {
    boolean likelyFolder = name.indexOf('.') < 0;
    if (likelyFolder || FileKind.of(name).isPresent()) {
      notices.incomplete(path.toString(), message);
    } else {
      notices.note(path.toString(), message);
    }
  }

  private void addFolder(Folder folder, Listing listing) {
    if (!excludes.excludesFolder(folder.path())) {
      listing.folders.add(folder);
    }
  }

  private void addNamedFile(
      TreePath path, Path location, FoundFile.Content content, Listing listing) {
    Scope scope = liesInTests(path) ? Scope.TESTS : Scope.OTHER;
    if (!excludes.excludesFile(path)) {
      FileContents.kindOfNamed(location)
          .ifPresent(kind ->
              listing.files.add(
                  new FoundFile(path, location, kind, scope, content, Optional.empty())));
    }
  }

  private void addFile(
      TreePath path,
      Path location,
      FoundFile.Content content,
      Optional<String> target,
      Listing listing) {
    String name = path.name(path.length() - 1);
    Optional<FileKind> kind = FileKind.inTree(name);
    boolean test =
        ProjectLayout.isTestFile(name)
            && (ProjectLayout.hasTestFolder(path) || FileContents.usesTestFramework(location));
    if (kind.isPresent() && !excludes.excludesFile(path)) {
      listing.files.add(
          new FoundFile(
              path, location, kind.get(), test ? Scope.TESTS : Scope.OTHER, content, target));
    }
  }

  private void addLink(TreePath path, Path location, Listing listing) throws IOException {
    boolean relevant = FileKind.of(path.toString()).isPresent() || Disk.isDirectory(location);
    boolean excluded = excludes.excludesFile(path) || excludes.excludesFolder(path);
    if (!relevant || excluded) {
      return;
    }
    if (!leadsIntoRoot(location)) {
      notices.note(path.toString(), Notices.LINK_OUTSIDE_ROOT);
    } else if (Disk.isRegularFile(location)) {
      TreePath target = TreePath.of(Disk.realPath(request.root()), Disk.realPath(location));
      var content = new FoundFile.OnDisk(Disk.readAttributes(location));
      addFile(path, location, content, Optional.of(target.toString()), listing);
    }
  }

  private boolean leadsIntoRoot(Path link) {
    try {
      return liesInRoot(link);
    } catch (IOException leadsToNothing) {
      return false;
    }
  }

  /**
   * What a folder holds.
   *
   * @param outputs where a build may write. They need not exist: a run that never asks has the same
   *     inputs before and after a build
   */
  record Listing(List<Folder> folders, List<Folder> outputs, List<FoundFile> files) {
    Listing() {
      this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }
}
