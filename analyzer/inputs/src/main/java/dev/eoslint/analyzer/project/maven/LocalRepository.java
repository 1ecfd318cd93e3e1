package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.project.model.BuildFileException;
import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The POMs that Maven has downloaded or installed on this machine. Each is read once, and nothing
 * is fetched.
 */
public final class LocalRepository {
  /** Keeps a coordinate from naming a path outside the repository. */
  private static final Pattern NAME = Pattern.compile("[\\w+-]++(?:\\.[\\w+-]++){0,32}+");

  private final Optional<Path> folder;
  private final Map<Path, Content> contents = new HashMap<>();
  private final Map<Path, Pom> parsed = new HashMap<>();

  /** What a path holds: a text, nothing, or something that cannot be read. */
  private record Content(Optional<String> text, boolean readable) {}

  /** Creates a view of the repository in {@code folder}, or an empty one if there is no folder. */
  public LocalRepository(Optional<Path> folder) {
    this.folder = folder;
  }

  /**
   * Returns whether this is the repository in {@code wanted}, and each POM asked for is as it was.
   */
  public boolean isCurrentFor(Optional<Path> wanted) {
    return folder.equals(wanted)
        && contents.entrySet().stream()
            .allMatch(each -> read(each.getKey()).equals(each.getValue()));
  }

  /**
   * Returns a POM if the repository has it.
   *
   * @param coordinates its {@code group:artifact}
   * @throws BuildFileException if it cannot be used
   */
  Optional<Pom> find(String coordinates, String version) {
    String group = coordinates.substring(0, coordinates.indexOf(':'));
    String artifact = coordinates.substring(group.length() + 1);
    if (!Stream.of(group, artifact, version).allMatch(NAME.asMatchPredicate())) {
      return Optional.empty();
    }
    String path =
        String.join(
            "/", group.replace('.', '/'), artifact, version, artifact + "-" + version + ".pom");
    try {
      return folder.map(root -> FileNames.resolve(root, path)).flatMap(this::pomAt);
    } catch (BuildFileException problem) {
      throw new BuildFileException(
          "%s cannot be used, since %s".formatted(path, problem.getMessage()));
    }
  }

  /** Returns whether the options of the build in {@code project} name another local repository. */
  boolean isReplacedIn(Path project) {
    return contents
        .computeIfAbsent(project.resolve(".mvn/maven.config"), LocalRepository::read)
        .text()
        .filter(options -> options.contains("maven.repo.local"))
        .isPresent();
  }

  private Optional<Pom> pomAt(Path file) {
    Content content = contents.computeIfAbsent(file, LocalRepository::read);
    if (!content.readable()) {
      throw new BuildFileException(
          "it is unreadable or larger than " + BuildSources.MAX_LENGTH + " bytes");
    }
    return content
        .text()
        .map(text -> parsed.computeIfAbsent(file, any -> new Pom("", PomReader.read(text))));
  }

  private static Content read(Path file) {
    try {
      if (!Disk.isRegularFile(file)) {
        return new Content(Optional.empty(), true);
      }
      return Disk.size(file) > BuildSources.MAX_LENGTH
          ? new Content(Optional.empty(), false)
          : new Content(Optional.of(SourceText.read(file).content()), true);
    } catch (IOException unreadable) {
      return new Content(Optional.empty(), false);
    }
  }
}
