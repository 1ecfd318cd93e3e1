package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.coverage.Inventory;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CreatedTopic;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the units that the findings in some files can depend on, so that checking one file does
 * not cost a whole monorepo.
 */
record UnitSelection(Workspace workspace, List<AnalysisUnit> units) {
  /** Code can build a name from pieces, but each run of letters or digits is written somewhere. */
  private static final Pattern FRAGMENT = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[0-9]+");

  /** Returns the units that can read one of {@code files}. Infrastructure concerns all of them. */
  List<AnalysisUnit> reading(List<SourceFile> files) {
    if (files.stream().anyMatch(UnitSelection::mayBeInfrastructure)) {
      return units;
    }
    Set<ApplicationModule> owners = ownersOf(files);
    return withTheirUsers(
        units.stream().filter(unit -> !Collections.disjoint(owners, unit.classPath())).toList());
  }

  /**
   * Returns the shared libraries of {@code files} with listeners that no analysed unit has run. A
   * framework may start these, although no application calls them.
   */
  List<AnalysisUnit> sharingListeners(
      List<SourceFile> files, Map<AnalysisUnit, UnitFacts> analysed) {
    Set<ApplicationModule> used =
        ownersOf(files).stream()
            .flatMap(owner -> workspace.modules().partsOf(owner).stream())
            .collect(Collectors.toSet());
    Set<String> run =
        analysed.values().stream()
            .flatMap(facts -> facts.model().flows().stream())
            .filter(flow -> flow.origin().kind() == Flow.Kind.LISTENER)
            .map(flow -> flow.entry().file())
            .collect(Collectors.toSet());
    return withTheirUsers(
        units.stream()
            .filter(unit -> unit.kind() == AnalysisUnit.Kind.SHARED_LIBRARY)
            .filter(unit -> !Collections.disjoint(used, unit.members()))
            .filter(unit ->
                Inventory.filesWithListeners(workspace.files().treeOf(unit.members()))
                    .anyMatch(file -> !run.contains(file.path())))
            .toList());
  }

  private Set<ApplicationModule> ownersOf(List<SourceFile> files) {
    return files.stream()
        .map(file -> workspace.modules().owning(file.path()))
        .collect(Collectors.toSet());
  }

  private static boolean mayBeInfrastructure(SourceFile file) {
    return switch (file.kind()) {
      case JAVA, OTHER_JVM_SOURCE, XML, GRADLE, LUA, MESSAGE_SCHEMA -> false;
      // Only those that mention Kafka can define a connector or a Flink table.
      case JSON, SQL -> file.matters();
      default -> !SpringEnvironment.reads(file.path());
    };
  }

  /** Returns the other units that may use a topic or a transactional id of the analysed ones. */
  List<AnalysisUnit> connectedTo(Map<AnalysisUnit, UnitFacts> analysed) {
    Set<List<String>> names =
        analysed.values().stream()
            .flatMap(facts -> sharedNames(facts.model()))
            .map(UnitSelection::fragments)
            .collect(Collectors.toSet());
    Set<String> sought = names.stream().flatMap(List::stream).collect(Collectors.toSet());
    Map<SourceFile, Set<String>> byFile = new HashMap<>();
    List<AnalysisUnit> connected = new ArrayList<>();
    for (AnalysisUnit unit : units) {
      if (!names.isEmpty() && !analysed.containsKey(unit)) {
        Set<String> found = new HashSet<>();
        visibleFiles(unit)
            .forEach(file ->
                found.addAll(
                    byFile.computeIfAbsent(
                        file,
                        unread ->
                            occurring(sought, workspace.configuration().text(file).content()))));
        unit.members().stream()
            .flatMap(module -> workspace.environment().variables(module).values().stream())
            .forEach(value -> found.addAll(occurring(sought, value.display())));
        if (names.stream().anyMatch(found::containsAll)) {
          connected.add(unit);
        }
      }
    }
    return withTheirUsers(connected);
  }

  private Stream<SourceFile> visibleFiles(AnalysisUnit unit) {
    return Stream.concat(
        // Reading every class of a library would decompile it.
        workspace
            .files()
            .of(unit.classPath())
            .filter(file -> !file.isInLibrary() || file.matters()),
        workspace
            .files()
            .of(workspace.modules().enclosing(unit.main()))
            .filter(file -> file.kind() == FileKind.PROPERTIES || file.name().equals("pom.xml")));
  }

  private static Stream<String> sharedNames(KafkaApplication model) {
    Stream<Value> values =
        Stream.concat(
            model.consumers().stream().flatMap(consumer -> consumer.topics().stream()),
            model.producers().stream()
                .flatMap(producer -> producer.identities().stream())
                .map(TransactionalIdentity::value));
    return Stream.concat(
        values.flatMap(UnitSelection::texts),
        model.createdTopics().stream().map(CreatedTopic::name));
  }

  private static Stream<String> texts(Value value) {
    if (value instanceof Value.OneOf choice) {
      return choice.alternatives().stream().flatMap(UnitSelection::texts);
    }
    return value instanceof Value.External external
        ? external.defaultValue().stream().flatMap(UnitSelection::texts)
        : value.text().stream();
  }

  private static List<String> fragments(String name) {
    return FRAGMENT
        .matcher(name)
        .results()
        .map(match -> match.group().toLowerCase(Locale.ROOT))
        .toList();
  }

  private static Set<String> occurring(Set<String> fragments, String text) {
    return fragments.stream()
        .filter(text.toLowerCase(Locale.ROOT)::contains)
        .collect(Collectors.toSet());
  }

  /**
   * What is left for a shared unit to analyse depends on what the applications that see it claim.
   */
  private List<AnalysisUnit> withTheirUsers(List<AnalysisUnit> selected) {
    Set<AnalysisUnit> chosen = Set.copyOf(selected);
    Set<ApplicationModule> shared =
        selected.stream()
            .filter(unit -> unit.kind() != AnalysisUnit.Kind.APPLICATION)
            .flatMap(unit -> unit.members().stream())
            .collect(Collectors.toSet());
    return units.stream()
        .filter(unit ->
            chosen.contains(unit)
                || (unit.kind() == AnalysisUnit.Kind.APPLICATION && sees(unit, shared)))
        .toList();
  }

  private boolean sees(AnalysisUnit unit, Set<ApplicationModule> modules) {
    return Stream.concat(
            unit.classPath().stream(), workspace.modules().enclosing(unit.main()).stream())
        .anyMatch(modules::contains);
  }
}
