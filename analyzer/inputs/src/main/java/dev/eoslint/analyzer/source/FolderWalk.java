package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.FolderListings.Listing;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the files that are in the scope of a run. What the build declares overrides names. */
final class FolderWalk {
  private final Notices notices = new Notices();
  private final FolderListings listings;
  private final boolean includeTests;
  private final List<FoundFile> attached;

  /** Creates a walk that also finds the files in {@code unsaved}, which need not exist. */
  FolderWalk(SourceRequest request, Set<Path> unsaved) {
    this.listings = new FolderListings(request, unsaved, notices);
    this.includeTests = request.includeTests();
    this.attached =
        request.attached().entrySet().stream()
            .flatMap(file -> attached(file.getKey(), file.getValue()).stream())
            .toList();
  }

  /** An attached file that is not found is reported where it is used. */
  private static Optional<FoundFile> attached(String path, Path location) {
    try {
      FoundFile.Content content = new FoundFile.OnDisk(Disk.readAttributes(location));
      return FileContents.kindOfNamed(location)
          .map(kind ->
              new FoundFile(
                  TreePath.of(path), location, kind, Scope.OTHER, content, Optional.empty()));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns what could not be listed so far. */
  List<Notice> notices() {
    return notices.sorted();
  }

  /** Returns the files below all inputs, by path. */
  Map<String, FoundFile> walk(SourceLayout layout) {
    Map<String, FoundFile> files = new LinkedHashMap<>();
    Listing inputs = listings.inputs();
    // A file that the user names is read even if it is a test.
    inputs.files().forEach(file -> files.put(file.path().toString(), file));
    List<Folder> level = inputs.folders();
    while (!level.isEmpty()) {
      listings.prefetch(level);
      List<Folder> next = new ArrayList<>();
      for (Folder folder : level) {
        Listing listing = listings.of(folder);
        listing.files().stream()
            .map(file -> file.with(folder.scope().inherit(file.scope())))
            .filter(file -> !ProjectLayout.isJavaAmongResources(file))
            .forEach(file -> add(file, files));
        entered(listing.folders(), folder, layout).forEach(next::add);
        entered(listing.outputs(), folder, layout).filter(Folder::exists).forEach(next::add);
      }
      level = next;
    }
    removeAliases(files);
    attached.forEach(file ->
        files.merge(
            file.path().toString(),
            file,
            (known, named) -> known.kind() == FileKind.OTHER_TEXT ? named : known));
    return files;
  }

  private Stream<Folder> entered(List<Folder> children, Folder parent, SourceLayout layout) {
    return children.stream()
        .map(child -> child.with(scopeOf(child, parent, layout)))
        .filter(child -> includes(child.scope()) || layout.requires(child.path().toString()));
  }

  private static Scope scopeOf(Folder child, Folder parent, SourceLayout layout) {
    Optional<SourceLayout.Role> declared = layout.roleOf(child.path().toString());
    if (declared.isPresent()) {
      return Scope.of(declared.get());
    }
    boolean handWritten =
        child.scope() == Scope.SKIPPED
            && layout.declaresOutputIn(parent.path().toString())
            && ProjectLayout.mayBeHandWritten(child);
    return parent.scope().inherit(handWritten ? Scope.OTHER : child.scope());
  }

  private boolean includes(Scope scope) {
    return scope != Scope.SKIPPED && (includeTests || scope != Scope.TESTS);
  }

  /** A file that several inputs lead to is a test only if all of them say so. */
  private void add(FoundFile file, Map<String, FoundFile> files) {
    if (includes(file.scope())) {
      files.merge(file.path().toString(), file, (known, other) -> known.test() ? other : known);
    }
  }

  /**
   * A link and its target would count as two deployments or clients, unless the build uses both.
   */
  private static void removeAliases(Map<String, FoundFile> files) {
    List<FoundFile> aliases = new ArrayList<>();
    for (FoundFile link : files.values()) {
      FoundFile target = link.target().map(files::get).orElse(null);
      if (target == null) {
        continue;
      }
      if (!link.scope().isMain()) {
        aliases.add(link);
      } else if (target.kind() == FileKind.JAVA && !target.scope().isMain()) {
        aliases.add(target);
      }
    }
    aliases.forEach(alias -> files.remove(alias.path().toString()));
  }
}
