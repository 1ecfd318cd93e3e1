package dev.eoslint.analyzer.dialect.spi;

import dev.eoslint.analyzer.library.LikelyArtifacts;
import dev.eoslint.analyzer.model.ClassPathAdvice;
import dev.eoslint.analyzer.project.AnalysisUnit;
import java.util.List;
import java.util.Optional;

/**
 * What ends the remedy of a gap that a class path could close: nothing if one is known, or if no
 * dependency would be read. The committed map leaves it out.
 */
public final class ClassPathHint {

  private final LikelyArtifacts artifacts;
  private final boolean known;

  public ClassPathHint(ModuleContext module) {
    this.known = module.classPath().isKnown();
    boolean lacking = !known && module.unit().kind() == AnalysisUnit.Kind.APPLICATION;
    this.artifacts =
        lacking
            ? LikelyArtifacts.outside(module.unit().classPath(), module.dependencies().artifacts())
            : new LikelyArtifacts(List.of());
  }

  /** Returns whether the class path is known, so that there are no sources to ask for. */
  public boolean isKnown() {
    return known;
  }

  /** Returns the hint for a call that the code named {@code user} makes on {@code type}. */
  public ClassPathAdvice forCode(Optional<String> type, String user) {
    return type.stream().allMatch(LikelyArtifacts::wouldBeRead)
        ? naming(type.flatMap(name -> artifacts.holding(name, user)).stream().toList())
        : ClassPathAdvice.NONE;
  }

  /** Returns the hint for a factory or client that the code named {@code user} relies on. */
  public ClassPathAdvice forSetup(String user) {
    return naming(artifacts.settingUpKafka(user));
  }

  /** Returns whether a dependency that was not read is likely to set up Kafka for that code. */
  public boolean maySetUp(String user) {
    return !artifacts.settingUpKafka(user).isEmpty();
  }

  /** Returns such a dependency, if its name leaves no doubt that it is about Kafka. */
  public Optional<String> kafkaLibrary(String user) {
    return artifacts.settingUpKafka(user).stream().filter(id -> id.contains("kafka")).findFirst();
  }

  private ClassPathAdvice naming(List<String> likely) {
    return artifacts.isEmpty()
        ? ClassPathAdvice.NONE
        : new ClassPathAdvice(
            true,
            " It may be in %s: to analyze it too, use --classpath or the Maven or Gradle plugin."
                .formatted(likely.isEmpty() ? "a dependency" : String.join(" or ", likely)));
  }
}
