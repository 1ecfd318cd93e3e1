package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.ModuleDependencies;

/** The release of Micronaut Kafka that a module uses. An unknown one is taken to be 5.9. */
final class MicronautVersion {

  static final String ARTIFACT = "io.micronaut.kafka:micronaut-kafka";

  private static final String PLATFORM = "io.micronaut.platform:micronaut-platform";

  private MicronautVersion() {}

  static boolean isBefore(int major, int minor, ModuleContext module) {
    return module
        .dependencies()
        .version(ARTIFACT)
        .filter(version -> !version.isMinorOrLater(KafkaVersion.of(major, minor)))
        .isPresent();
  }

  /**
   * Returns whether the release may create and drive its producers in another way than modelled.
   */
  static boolean isNewerThanModel(ModuleContext module) {
    ModuleDependencies libraries = module.dependencies();
    return libraries.version(ARTIFACT).filter(version -> version.major() > 5).isPresent()
        || libraries.version(PLATFORM).filter(version -> version.major() > 4).isPresent();
  }

  /** Returns the gap for what a release after the model does at {@code site}. */
  static CoverageGap gap(Site site) {
    return new CoverageGap(
        site,
        CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
        "How Micronaut shares this producer and confirms its sends was not checked: only releases up to Micronaut Kafka 5 are modeled.",
        "Review it against the documentation of your release.");
  }
}
