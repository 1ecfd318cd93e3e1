package dev.eoslint.maven;

import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.MavenInvocation;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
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
      triggered.putIfAbsent(each.getArtifactId(), triggered(each, project));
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
  private static List<String> triggered(MavenProject owner, MavenProject project) {
    // The version in these keys can be an expression.
    String prefix = owner.getGroupId() + ":" + owner.getArtifactId() + ":";
    List<String> active =
        Stream.of(project, owner)
            .flatMap(each -> each.getInjectedProfileIds().entrySet().stream())
            .filter(entry -> entry.getKey().startsWith(prefix))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElseGet(() -> owner.getActiveProfiles().stream().map(Profile::getId).toList());
    List<Profile> profiles =
        owner.getModel().getProfiles().stream().filter(it -> active.contains(it.getId())).toList();
    return profiles.stream().allMatch(Invocations::isMereDefault)
        ? List.of()
        : profiles.stream().map(Profile::getId).toList();
  }

  private static boolean isMereDefault(Profile profile) {
    Activation when = profile.getActivation();
    return when != null
        && when.isActiveByDefault()
        && when.getProperty() == null
        && when.getFile() == null
        && when.getJdk() == null
        && when.getOs() == null;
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
