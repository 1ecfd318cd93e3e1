package dev.eoslint.maven;

import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.MavenInvocation;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Activation;
import org.apache.maven.model.Model;
import org.apache.maven.model.Profile;
import org.apache.maven.model.io.xpp3.MavenXpp3Writer;
import org.apache.maven.project.MavenProject;

/**
 * Asks Maven what decides filtered resources besides the project's files. The first answers hold
 * for the whole build: plugins set properties as they run, and {@code check} must still take the
 * analysis of {@code start}.
 */
record Invocations(MavenSession session, Resolutions known) {

  MavenInvocation of(MavenProject project) {
    Map<String, String> parents = new HashMap<>();
    Map<String, List<String>> triggered = new HashMap<>();
    for (MavenProject each = project; each != null; each = each.getParent()) {
      triggered.putIfAbsent(
          each.getArtifactId(),
          known.once("profiles in " + project.getId(), each, owner -> triggered(owner, project)));
      if (!session.getAllProjects().contains(each)) {
        parents.putIfAbsent(each.getArtifactId(), known.once("text", each, Invocations::text));
      }
    }
    return new MavenInvocation(
        new BuildProperties(known.once("user", project, any -> map(session.getUserProperties()))),
        new BuildProperties(
            known.once("system", project, any -> map(session.getSystemProperties()))),
        new BuildProperties(ofSettings(project)),
        new MavenInvocation.Profiles(
            session.getRequest().getActiveProfiles().stream().sorted().toList(),
            session.getRequest().getInactiveProfiles().stream().sorted().toList(),
            triggered),
        parents,
        Optional.empty());
  }

  private Map<String, String> ofSettings(MavenProject project) {
    List<String> active = project.getInjectedProfileIds().getOrDefault("external", List.of());
    Map<String, String> values = new HashMap<>();
    for (Profile profile : session.getRequest().getProfiles()) {
      if (active.contains(profile.getId())) {
        values.putAll(map(profile.getProperties()));
      }
    }
    return values;
  }

  /**
   * Returns the profiles of {@code owner} that are active in {@code project}, unless all are mere
   * defaults, which another revision may set otherwise. A parent's condition on a file holds for
   * some children only.
   */
  static List<String> triggered(MavenProject owner, MavenProject project) {
    // The version in these keys can be an expression.
    String prefix = owner.getGroupId() + ":" + owner.getArtifactId() + ":";
    List<String> active =
        project.getInjectedProfileIds().entrySet().stream()
            .filter(entry -> entry.getKey().startsWith(prefix))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElseGet(() -> inherited(owner, project));
    List<Profile> profiles =
        owner.getModel().getProfiles().stream().filter(it -> active.contains(it.getId())).toList();
    return profiles.stream().allMatch(Invocations::isMereDefault)
        ? List.of()
        : profiles.stream().map(Profile::getId).toList();
  }

  /**
   * Maven 4.0.0-rc-4 tells only which profiles of a parent are active in the parent's own folder.
   */
  private static List<String> inherited(MavenProject parent, MavenProject child) {
    List<String> inParent = parent.getActiveProfiles().stream().map(Profile::getId).toList();
    return parent.getOriginalModel().getProfiles().stream()
        .filter(it -> !isMereDefault(it))
        .filter(it -> fileCondition(it, child).orElseGet(() -> inParent.contains(it.getId())))
        .map(Profile::getId)
        .toList();
  }

  /** Returns whether a condition on a module's own file holds; empty for any other activation. */
  private static Optional<Boolean> fileCondition(Profile profile, MavenProject module) {
    Activation when = profile.getActivation();
    if (when == null || when.getFile() == null || dependsOnMachine(when)) {
      return Optional.empty();
    }
    boolean mustExist = when.getFile().getExists() != null;
    return Optional.ofNullable(mustExist ? when.getFile().getExists() : when.getFile().getMissing())
        .map(path -> path.replace("${basedir}", ".").replace("${project.basedir}", "."))
        .filter(path -> !path.contains("${") && !path.contains("*"))
        .map(path ->
            Disk.exists(FileNames.resolve(module.getBasedir().toPath(), path)) == mustExist);
  }

  private static boolean isMereDefault(Profile profile) {
    Activation when = profile.getActivation();
    return when != null
        && when.isActiveByDefault()
        && when.getFile() == null
        && !dependsOnMachine(when);
  }

  private static boolean dependsOnMachine(Activation when) {
    return when.getProperty() != null || when.getJdk() != null || when.getOs() != null;
  }

  /** Returns a POM before interpolation, without the hundreds of versions that it may manage. */
  private static String text(MavenProject parent) {
    Model model = parent.getOriginalModel().clone();
    model.setDependencyManagement(null);
    StringWriter text = new StringWriter();
    try {
      new MavenXpp3Writer().write(text, model);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }

  private static Map<String, String> map(Properties properties) {
    Map<String, String> values = new HashMap<>();
    properties
        .stringPropertyNames()
        .forEach(name -> values.put(name, properties.getProperty(name, "")));
    return values;
  }
}
