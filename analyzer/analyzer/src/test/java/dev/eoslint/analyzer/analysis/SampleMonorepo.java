package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.project.BuildFiles;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.project.TreeOnDisk;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maven modules with one package each, and the model that is read from them. */
final class SampleMonorepo {

  private final TreeOnDisk tree;

  SampleMonorepo(Path folder) {
    this.tree = TreeOnDisk.in(folder);
  }

  void module(String name, String... dependencies) {
    String declared =
        Stream.of(dependencies)
            .map(each -> "<dependency>" + coordinates(each) + "</dependency>")
            .collect(Collectors.joining());
    tree.with(
        name + "/pom.xml",
        "<project>"
            + coordinates(name)
            + "<dependencies>"
            + declared
            + "</dependencies></project>");
  }

  private static String coordinates(String name) {
    return "<groupId>acme</groupId><artifactId>" + name + "</artifactId>";
  }

  void type(String module, String name, String code) {
    tree.with(
        module + "/src/main/java/acme/" + name + ".java",
        """
        package acme;
        import java.util.*;
        import org.apache.kafka.clients.consumer.*;
        import org.apache.kafka.clients.producer.*;
        """
            + code);
  }

  void resource(String module, String name, String content) {
    tree.with(module + "/src/main/resources/" + name, content);
  }

  /** Reads what the files below {@code folder} depend on, with further dialects. */
  ReadApplication read(String folder, Dialect... more) {
    SourceTree sources = tree.sources(ApplicationReader.triggerWords());
    List<Dialect> dialects = new ArrayList<>(Dialects.builtIn(SampleReader.LIBRARIES::effects));
    dialects.addAll(List.of(more));
    return ApplicationReader.read(
        dialects,
        SampleReader.LIBRARIES,
        new Project(sources, BuildFiles.read(sources)),
        sources.files().stream().filter(file -> file.path().startsWith(folder)).toList(),
        SampleReader.options(Optional.empty()));
  }
}
