package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guesses from names alone which dependency holds some code. In doubt, it names none. */
public final class LikelyArtifacts {

  private static final int MOST_NAMED = 3;

  /** These words tell artifacts apart only where no others do. */
  private static final Pattern COMMON =
      Pattern.compile(
          "api|base|boot|client|commons?|core|java|lib|library|sdk|service|spring|starter|utils?");

  private static final Pattern NO_SETUP =
      Pattern.compile(
          "avro|bom|contracts?|dtos?|models?|proto|protobuf|schemas?|serdes?|serializers?|tests?");
  private static final Pattern MESSAGING =
      Pattern.compile("broker|bus|consumer|eventbus|eventing|messaging|pubsub|queue|streaming");
  private static final Pattern FOUNDATION =
      Pattern.compile(
          "autoconfigure|base|boot|chassis|commons?|core|framework|lib|platform|service|spring|starter");

  private final List<Artifact> artifacts;

  private record Artifact(String group, String id) {
    /** Returns the words of the id that the group does not say already. */
    List<String> words() {
      List<String> ofGroup = Words.of(group);
      return Words.of(id).stream().filter(word -> !ofGroup.contains(word)).toList();
    }

    boolean isKafkaStarter() {
      return id.contains("kafka") && id.contains("starter");
    }

    boolean says(Pattern word) {
      return Words.of(id).stream().anyMatch(word.asMatchPredicate());
    }

    @Override
    public String toString() {
      return group + ":" + id;
    }
  }

  /** Takes the declared dependencies as {@code group:artifact}. */
  public LikelyArtifacts(Collection<String> dependencies) {
    this.artifacts =
        dependencies.stream()
            .filter(each -> each.matches("[\\w.-]+:[\\w.-]+"))
            .sorted()
            .map(each -> each.split(":", 2))
            .map(parts -> new Artifact(parts[0], parts[1]))
            .filter(artifact -> wouldBeRead(artifact.group()))
            .toList();
  }

  /** Takes the declared dependencies, of which those on the modules {@code inTree} are left out. */
  public static LikelyArtifacts outside(
      Collection<ApplicationModule> inTree, Collection<String> dependencies) {
    Set<String> names =
        inTree.stream().flatMap(module -> module.names().stream()).collect(Collectors.toSet());
    return new LikelyArtifacts(
        dependencies.stream()
            .filter(artifact -> !names.contains(artifact.substring(artifact.indexOf(':') + 1)))
            .toList());
  }

  /** Returns whether a class path would make eoslint read a package or type. */
  public static boolean wouldBeRead(String qualifiedName) {
    return !NotRead.covers(qualifiedName.replace('.', '/') + "/");
  }

  /** Returns whether there is no dependency that a class path would make eoslint read. */
  public boolean isEmpty() {
    return artifacts.isEmpty();
  }

  /** Returns the one artifact that fits {@code type} best, which the class {@code user} calls. */
  public Optional<String> holding(String type, String user) {
    List<Artifact> related = artifacts.stream().filter(each -> isRelated(each, type)).toList();
    // Of its own organization, an application also gets generated code and transitive dependencies.
    if (related.size() == 1 && !Organizations.areSame(type, user)) {
      Artifact only = related.get(0);
      if (type.startsWith(only.group() + ".") || only.words().isEmpty()) {
        return Optional.of(only.toString());
      }
    }
    int best = related.stream().mapToInt(each -> fit(each, type)).max().orElse(0);
    List<Artifact> fitting = related.stream().filter(each -> fit(each, type) == best).toList();
    return best > 0 && fitting.size() == 1
        ? Optional.of(fitting.get(0).toString())
        : Optional.empty();
  }

  /** Returns the few artifacts that look as if they set Kafka up for the class {@code user}. */
  public List<String> settingUpKafka(String user) {
    List<Artifact> code = artifacts.stream().filter(each -> !each.says(NO_SETUP)).toList();
    List<Artifact> own =
        code.stream().filter(each -> Organizations.areSame(each.group(), user)).toList();
    return Stream.of(
            code.stream()
                .filter(each ->
                    each.isKafkaStarter() || (own.contains(each) && each.id().contains("kafka"))),
            own.stream().filter(each -> each.says(MESSAGING)),
            own.stream()
                .filter(each -> each.words().stream().allMatch(FOUNDATION.asMatchPredicate())))
        .map(likely -> likely.map(Artifact::toString).toList())
        .filter(likely -> !likely.isEmpty())
        .findFirst()
        .filter(likely -> likely.size() <= MOST_NAMED)
        .orElse(List.of());
  }

  /** Returns whether there is a Kafka starter, or code of the organization of these Java files. */
  public boolean mayAddFindingsTo(List<String> paths) {
    return artifacts.stream()
        .filter(each -> !each.says(NO_SETUP))
        .anyMatch(each ->
            each.isKafkaStarter()
                || paths.stream().anyMatch(path -> Organizations.owns(each.group(), path)));
  }

  /** Some old libraries, such as {@code org.freemarker}, leave the domain out of their packages. */
  private static boolean isRelated(Artifact artifact, String type) {
    return Organizations.areSame(artifact.group(), type)
        || (type.startsWith(artifact.id() + ".") && artifact.group().endsWith(artifact.id()));
  }

  /** Half of the telling words of the id must be in the name, and one of them in the package. */
  private static int fit(Artifact artifact, String type) {
    Set<String> inPackage = Set.copyOf(Words.of(ClassPath.packageOf(type)));
    Set<String> inName = Set.copyOf(Words.of(type));
    List<String> words = artifact.words();
    List<String> telling = words.stream().filter(COMMON.asMatchPredicate().negate()).toList();
    int told = (int) telling.stream().filter(inName::contains).count();
    boolean fits =
        words.stream().anyMatch(inPackage::contains)
            && (telling.isEmpty()
                ? type.startsWith(artifact.group() + ".") && inName.containsAll(words)
                : 2 * told >= telling.size());
    return fits ? 10 * told + (int) words.stream().filter(inName::contains).count() : 0;
  }
}
