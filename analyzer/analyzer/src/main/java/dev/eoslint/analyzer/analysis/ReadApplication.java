package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.project.NewerRelease;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A tree after it was understood.
 *
 * @param application the model, with the facts of all environments
 * @param units the parts that it was linked from
 * @param notices what had to be given up, in their natural order
 * @param gaps what was not checked, in natural order
 * @param endpoints where the analyzed modules consume or send
 * @param analyzedFiles how many files were parsed
 * @param usesKafka whether anything in the tree uses Kafka
 * @param withLibraries the tree with the files that were taken from jars
 * @param lacksLibraries whether jars that were not read may cause findings in a file
 * @param kotlin the Kotlin files whose classes were read
 * @param outdated those whose classes are older than they are
 * @param newerReleases the frameworks that are newer than the supported releases
 * @param unattached where files that reach no client name one of the three main settings
 */
public record ReadApplication(
    KafkaApplication application,
    UnitModels units,
    List<Notice> notices,
    List<CoverageGap> gaps,
    List<Endpoint> endpoints,
    int analyzedFiles,
    boolean usesKafka,
    SourceTree withLibraries,
    Predicate<String> lacksLibraries,
    Set<String> kotlin,
    Set<String> outdated,
    List<NewerRelease> newerReleases,
    List<UnattachedSetting> unattached) {

  public ReadApplication {
    notices = List.copyOf(notices);
    gaps = List.copyOf(gaps);
    endpoints = List.copyOf(endpoints);
    kotlin = Set.copyOf(kotlin);
    outdated = Set.copyOf(outdated);
    newerReleases = List.copyOf(newerReleases);
  }

  /** Returns the models to judge, which together hold each environment. */
  public List<DeployedModel> deployed() {
    return units.combinations().size() == 1
        ? List.of(new DeployedModel(units.combinations().get(0).environments(), application))
        : units.deployed(units.all());
  }
}
