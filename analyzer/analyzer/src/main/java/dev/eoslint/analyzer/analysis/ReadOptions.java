package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.kotlin.ClassLocations;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.source.Progress;
import java.util.Optional;

/**
 * What a caller adds to the sources.
 *
 * @param kafkaVersion the version of the Kafka clients; empty to take it from the build files
 * @param runtime what the settings state about production
 * @param progress is told how far the analysis is
 * @param cache what earlier analyses of the project have left
 * @param classPaths where the jars of the applications are
 * @param classes where compiled Kotlin is
 * @param demand which flows to search
 */
public record ReadOptions(
    Optional<KafkaVersion> kafkaVersion,
    RuntimeFacts runtime,
    Progress progress,
    AnalysisCache cache,
    ClassPaths classPaths,
    ClassLocations classes,
    Demand demand) {}
