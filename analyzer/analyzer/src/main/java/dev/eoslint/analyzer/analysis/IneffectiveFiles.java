package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.StatedFile;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.AnalysisUnits;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Refuses the files under {@code configuration} whose Kafka settings no client gets. */
record IneffectiveFiles(
    Workspace workspace,
    Deployments deployments,
    KafkaApplication application,
    UntiedConfiguration untied) {
  /** A framework takes these, even if this application has no client for them. */
  private static final Pattern FRAMEWORK_KEY = Pattern.compile("(?i)(?:spring|mp|quarkus)[._].*");

  List<Notice> errors(Set<AnalysisUnit> analyzed) {
    Set<String> effective =
        deployments.stated().stream()
            .filter(file -> untied.reachesClient(file.entry().file()))
            .flatMap(StatedFile::keys)
            .collect(Collectors.toSet());
    return deployments.stated().stream()
        .filter(file ->
            file.keys().findAny().isPresent() && hasMentions(file) && isAnalyzed(file, analyzed))
        .filter(file ->
            file.keys()
                .filter(LibraryName.GUARANTEE_KEY::matches)
                .noneMatch(FRAMEWORK_KEY.asMatchPredicate().or(effective::contains)))
        .map(file ->
            StatedFile.refusal(
                file.entry(),
                "no client gets its Kafka settings; name the part that holds them as FILE#KEY"))
        .toList();
  }

  /** Of a file whose part is named, the rest can be for other applications. */
  private boolean hasMentions(StatedFile stated) {
    return untied.isWithoutEffect(stated.entry().file())
        && (stated.entry().key().isEmpty()
            || stated.keys().anyMatch(LibraryName.GUARANTEE_KEY::matches));
  }

  /**
   * A run on some paths leaves out applications, and a client that is not understood may get any
   * key.
   */
  private boolean isAnalyzed(StatedFile file, Set<AnalysisUnit> analyzed) {
    return AnalysisUnits.of(workspace.modules()).stream()
            .filter(unit -> file.entry().covers(unit.main()) && !analyzed.contains(unit))
            .noneMatch(unit -> workspace.files().of(unit.classPath()).anyMatch(SourceFile::matters))
        && application.clients().stream()
            .filter(client -> file.entry().covers(client.module()))
            .allMatch(client -> client.configs().stream().allMatch(ClientConfig::complete));
  }
}
