package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TopicNames;
import dev.eoslint.analyzer.model.TransactionalWrites;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether a module may read what another writes in transactions, where one of the two does
 * not show its topics. The name that one side is known to use must then stand in some file that the
 * other can get it from.
 */
record SharedTopics(KafkaApplication application, ReadApplication read) {
  private record Write(ApplicationModule module, Value topic) {}

  /** Returns whether the {@code topics} of the reader at a place may be written in transactions. */
  boolean mayInclude(List<Value> topics, Site reader) {
    List<Write> writes =
        Stream.concat(
                new TransactionalWrites(application)
                    .all().stream().map(send -> new Write(moduleOf(send.site()), send.topic())),
                StreamsItems.outputsOf(application)
                    .map(output -> new Write(output.module(), output.topic())))
            .distinct()
            .toList();
    return writes.isEmpty()
        || !application.externalTopics().isEmpty()
        || writes.stream()
            .filter(write ->
                topics.isEmpty()
                    || topics.stream()
                        .anyMatch(topic ->
                            topic.sameMeaning(write.topic())
                                || TopicNames.mayBeSame(topic, write.topic())))
            .anyMatch(write -> mayMeet(write, topics, moduleOf(reader)));
  }

  private boolean mayMeet(Write write, List<Value> topics, ApplicationModule reader) {
    if (modules().partsOf(reader).contains(write.module())
        || modules().partsOf(write.module()).contains(reader)
        || reader.equals(write.module())) {
      return true;
    }
    return namesOf(List.of(write.topic()))
        .map(written -> canGet(reader, written))
        .or(() -> namesOf(topics).map(names -> canGet(write.module(), names)))
        .orElse(true);
  }

  /** Returns the names of these topics, with the defaults of variables, unless one is not known. */
  private static Optional<List<String>> namesOf(List<Value> topics) {
    List<Optional<String>> names =
        topics.stream()
            .flatMap(topic ->
                topic instanceof Value.OneOf choice
                    ? choice.alternatives().stream()
                    : Stream.of(topic))
            .map(topic -> topic.textByDefault().filter(name -> !name.isBlank()))
            .toList();
    return names.isEmpty() || names.contains(Optional.<String>empty())
        ? Optional.empty()
        : Optional.of(names.stream().flatMap(Optional::stream).toList());
  }

  /**
   * Returns whether one of the names stands in a file of a module or its libraries, or in a file
   * that names the module.
   */
  private boolean canGet(ApplicationModule module, List<String> names) {
    SourceTree sources = read.withLibraries();
    List<SourceFile> all =
        Stream.concat(sources.files().stream(), sources.otherTexts().stream())
            .filter(file -> !file.test() && !file.name().equals("pom.xml"))
            .toList();
    return sources.containingAny(all, names).stream()
        .anyMatch(file -> {
          ApplicationModule owner = modules().owning(file.path());
          return owner.equals(module)
              || modules().partsOf(module).contains(owner)
              || (!Site.startOf(file.path()).isInCode()
                  && module.names().stream()
                      .anyMatch(name ->
                          file.path().contains(name)
                              || sources.text(file).content().contains(name)));
        });
  }

  private ApplicationModule moduleOf(Site site) {
    return modules().owning(site.file());
  }

  private Modules modules() {
    return read.units().modules();
  }
}
