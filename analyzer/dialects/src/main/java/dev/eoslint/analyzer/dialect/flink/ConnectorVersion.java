package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.project.ModuleDependencies;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The version of Flink's Kafka connector, which decides what a sink without a prefix does.
 *
 * @param version empty if the build does not show it
 */
record ConnectorVersion(Optional<KafkaVersion> version) {

  /** The Scala version was a part of these names until Flink 1.14. */
  static ConnectorVersion of(ModuleContext module) {
    ModuleDependencies dependencies = module.dependencies();
    return new ConnectorVersion(
        Stream.of("flink-connector-kafka", "flink-sql-connector-kafka")
            .flatMap(name -> Stream.of(name, name + "_2.12", name + "_2.11"))
            .flatMap(name -> dependencies.version("org.apache.flink:" + name).stream())
            .findFirst());
  }

  Sink.Api ofBuilder() {
    return version.filter(known -> known.major() >= 4).isPresent()
        ? Sink.Api.STRICT_BUILDER
        : Sink.Api.BUILDER;
  }

  /**
   * Since Flink 1.14, {@code KafkaDynamicSink} builds a {@code KafkaSink}. The factory asks for a
   * prefix only with {@code sink.delivery-guarantee}, so the builder's default applies.
   */
  Sink.Api ofTableWithSemantic() {
    if (version.isEmpty()) {
      return Sink.Api.UNVERSIONED_TABLE;
    }
    KafkaVersion known = version.get();
    if (known.major() >= 4) {
      return Sink.Api.TABLE;
    }
    return known.major() == 1 && known.minor() < 14
        ? Sink.Api.LEGACY_TABLE
        : Sink.Api.LENIENT_TABLE;
  }
}
