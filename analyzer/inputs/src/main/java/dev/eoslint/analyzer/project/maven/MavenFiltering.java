package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.project.model.Interpolator;
import dev.eoslint.analyzer.project.model.ResourceFilter;
import dev.eoslint.analyzer.source.MavenInvocation;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.maven.model.Parent;

/** Works out what Maven filters into the resources of the projects of a tree. */
public final class MavenFiltering {

  private final Path root;
  private final Map<String, MavenInvocation> invocations;
  private final Map<String, Pom> parentsByText = new HashMap<>();

  /**
   * Creates the filtering of the tree at {@code root}.
   *
   * @param invocations by the folder of each module that a running Maven builds
   */
  public MavenFiltering(Path root, Map<String, MavenInvocation> invocations) {
    this.root = root;
    this.invocations = Map.copyOf(invocations);
  }

  /** Without a running Maven, only the values that are the same in every build are known. */
  List<ResourceFilter> of(EffectivePom inTree) {
    String folder = inTree.pom().folder();
    MavenInvocation invocation = invocations.get(folder);
    if (invocation == null) {
      BuildSection declared = new BuildSection(inTree);
      UnknownProperties unknown =
          new UnknownProperties(
              inTree, !declared.propertyFiles().isEmpty() || !declared.filterFiles().isEmpty());
      return declared.filters(name -> inTree.fixedProperty(name).or(() -> unknown.standIn(name)));
    }
    EffectivePom pom = invoked(inTree, invocation);
    BuildSection build = new BuildSection(pom);
    Path checkout = invocation.checkout().orElse(root);
    Values values =
        new Values(
            pom,
            read(build.propertyFiles(), checkout, folder),
            read(build.filterFiles(), checkout, folder));
    UnknownProperties unknown = new UnknownProperties(pom, /* unreadFiles= */ false);
    return build.filters(name -> values.of(name).or(() -> unknown.standIn(name)));
  }

  private EffectivePom invoked(EffectivePom inTree, MavenInvocation invocation) {
    Set<Pom> lineage = new LinkedHashSet<>(inTree.lineage());
    Optional<Pom> next = inTree.externalParent().flatMap(parent -> find(parent, invocation));
    while (next.isPresent() && lineage.add(next.get())) {
      next = next.get().parent().flatMap(parent -> find(parent, invocation));
    }
    return new EffectivePom(
        lineage.stream().map(pom -> pom.with(invocation.profiles())).toList(),
        Optional.of(invocation));
  }

  private Optional<Pom> find(Parent parent, MavenInvocation invocation) {
    return Optional.ofNullable(parent.getArtifactId())
        .map(invocation.parents()::get)
        .map(text -> parentsByText.computeIfAbsent(text, it -> new Pom("", PomReader.read(it))));
  }

  private Map<String, String> read(List<String> paths, Path checkout, String folder) {
    Map<String, String> values = new HashMap<>();
    for (String path : paths) {
      Properties file = read(path, checkout, folder);
      file.stringPropertyNames().forEach(name -> values.put(name, file.getProperty(name)));
    }
    return values;
  }

  /** A file that the copy of a revision lacks, such as an ignored one, is the same in both. */
  private Properties read(String path, Path checkout, String folder) {
    try {
      Path file =
          FileNames.resolve(FileNames.resolve(checkout, folder), path.replace('\\', '/'))
              .normalize();
      Path inTree = file.startsWith(checkout) ? root.resolve(checkout.relativize(file)) : file;
      Path present = Disk.isRegularFile(inTree) ? inTree : file;
      Properties properties = new Properties();
      if (Disk.isRegularFile(present) && Disk.size(present) <= BuildSources.MAX_LENGTH) {
        try (InputStream in = Disk.newInputStream(present)) {
          properties.load(in);
        }
      }
      return properties;
    } catch (IOException | IllegalArgumentException unreadable) {
      // Maven itself fails on such a file when it copies the resources.
      return new Properties();
    }
  }

  /**
   * The values in the order of maven-filtering's BaseFilter. It differs from the order inside a
   * POM, where a property of the project overrides a system property.
   */
  private record Values(EffectivePom pom, Map<String, String> loaded, Map<String, String> filters) {

    Optional<String> of(String name) {
      if (isUnknown(name)) {
        return Optional.empty();
      }
      return pom.given(MavenInvocation::user, name)
          .or(() -> pom.given(MavenInvocation::system, name))
          .or(() -> Optional.ofNullable(loaded.get(name)))
          .or(() -> pom.declared(name).map(this::interpolated))
          .or(() -> Optional.ofNullable(filters.get(name)))
          .or(() -> pom.builtIn(name).map(this::interpolated));
    }

    private String interpolated(String text) {
      return Interpolator.expand(
          text, name -> isUnknown(name) ? Optional.empty() : pom.property(name));
    }

    /** A result must not depend on where the project is built. */
    private boolean isUnknown(String name) {
      return name.endsWith("basedir") || pom.isWithheld(name);
    }
  }
}
