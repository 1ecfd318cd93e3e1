package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.knowledge.names.Folders;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The folders that a build declares. They take precedence over what their names suggest. */
public final class SourceLayout {

  /** The layout of a tree without build files. */
  public static final SourceLayout NONE = new SourceLayout(List.of(), Map.of());

  private final Map<String, Role> roles = new HashMap<>();
  private final Set<String> required = new HashSet<>();
  private final Set<String> withOutput = new HashSet<>();
  private final Map<String, Charset> charsets;

  /**
   * Creates a layout. A folder with several roles gets the first in the order of {@link Role}.
   *
   * @param charsets the encoding of the Java files in and below each folder
   */
  public SourceLayout(List<Root> roots, Map<String, Charset> charsets) {
    this.charsets = Map.copyOf(charsets);
    roots.forEach(
        root -> roles.merge(root.folder(), root.role(), (a, b) -> a.compareTo(b) < 0 ? a : b));
    // Source roots in build output hold generated code, which exists only after a build.
    roles
        .keySet()
        .removeAll(roles.keySet().stream().filter(this::isGenerated).collect(Collectors.toSet()));
    roles.forEach((folder, role) -> {
      if (role == Role.OUTPUT) {
        withOutput.add(Folders.parent(folder));
      } else if (role != Role.TESTS) {
        required.addAll(Folders.upwardsFrom(folder));
      }
    });
  }

  private boolean isGenerated(String folder) {
    return Folders.upwardsFrom(folder).stream()
            .map(roles::get)
            .filter(role -> role == Role.MODULE || role == Role.OUTPUT)
            .findFirst()
            .equals(Optional.of(Role.OUTPUT))
        && roles.get(folder) != Role.OUTPUT;
  }

  Optional<Role> roleOf(String folder) {
    return Optional.ofNullable(roles.get(folder));
  }

  Charset charsetOf(String javaFile) {
    return Folders.upwardsFrom(javaFile).stream()
        .map(charsets::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(StandardCharsets.UTF_8);
  }

  boolean declaresOutputIn(String folder) {
    return withOutput.contains(folder);
  }

  /** Returns whether {@code folder} is or contains a module, main sources or resources. */
  boolean requires(String folder) {
    return required.contains(folder);
  }

  /** What a declared folder contains. */
  public enum Role {
    /** A module of the build. */
    MODULE,
    /** Build output. */
    OUTPUT,
    /** Main sources. */
    SOURCES,
    /** Main resources. */
    RESOURCES,
    /** Sources or resources of tests. */
    TESTS
  }

  /**
   * A declared folder.
   *
   * @param folder path relative to the root of the tree, with forward slashes
   */
  public record Root(String folder, Role role) {}
}
