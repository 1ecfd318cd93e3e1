package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the cases and repositories in folders. */
public final class TreeSearch {
  private static final List<String> PROJECT_FILES =
      List.of(
          ".git",
          "src",
          "pom.xml",
          "build.gradle",
          "build.gradle.kts",
          "settings.gradle",
          "settings.gradle.kts");

  private final Map<Path, Tree> found = new LinkedHashMap<>();
  private final List<String> leftOut = new ArrayList<>();

  /**
   * Searches {@code folders}, at any depth.
   *
   * @throws IOException when one is missing or holds no tree
   */
  public TreeSearch(List<Path> folders) throws IOException {
    boolean namesDiffer =
        folders.stream().map(folder -> new Checkout(folder).name()).distinct().count()
            == folders.size();
    for (Path folder : folders) {
      if (!Files.isDirectory(folder)) {
        throw new IOException("There is no folder '" + folder + "'.");
      }
      Checkout top = new Checkout(folder);
      if (!add(top, namesDiffer ? top.name() : folder.toString(), true)) {
        throw new IOException(
            "'"
                + folder
                + "' holds no case (a folder with EXPECT) and no repository (owner+name, a clone or a project).");
      }
    }
  }

  /** Returns what it has found. */
  public List<Tree> trees() {
    return List.copyOf(found.values());
  }

  /** Returns the folders beside trees that hold none. */
  List<String> leftOut() {
    return List.copyOf(leftOut);
  }

  private boolean add(Checkout folder, String name, boolean descend) throws IOException {
    boolean isCase = Files.isRegularFile(folder.root().resolve(Tree.EXPECT));
    if (isCase || (!isInCase(folder) && isRepository(folder))) {
      found.putIfAbsent(folder.root(), new Tree(name, folder, isCase));
      if (!isCase) {
        return true;
      }
    }
    List<Checkout> children = descend ? Checkout.allIn(folder.root()) : List.of();
    List<String> empty = new ArrayList<>();
    for (Checkout child : children) {
      String path = name + "/" + child.name();
      // A link may lead in a circle.
      if (!add(child, path, !Files.isSymbolicLink(child.root()))) {
        empty.add(path);
      }
    }
    boolean holdsTrees = empty.size() < children.size();
    if (holdsTrees && !isCase) {
      leftOut.addAll(empty);
    }
    return isCase || holdsTrees;
  }

  private boolean isInCase(Checkout folder) {
    return found.values().stream()
        .anyMatch(tree -> tree.isCase() && folder.root().startsWith(tree.checkout().root()));
  }

  private static boolean isRepository(Checkout folder) throws IOException {
    if (folder.name().matches("[^+]+\\+[^+]+") || folder.classPath().isPresent()) {
      return true;
    }
    if (PROJECT_FILES.stream().map(folder.root()::resolve).noneMatch(Files::exists)) {
      return false;
    }
    // A project that holds cases, as test-fixtures does, is only their container.
    try (Stream<Path> files = Files.walk(folder.root())) {
      return files.noneMatch(file -> file.endsWith(Tree.EXPECT));
    } catch (UncheckedIOException unreadable) {
      // The comparison of this tree names the trouble, and the others go on.
      return true;
    }
  }
}
