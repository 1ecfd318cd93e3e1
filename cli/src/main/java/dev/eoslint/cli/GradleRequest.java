package dev.eoslint.cli;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Turns the {@code eoslint} extension and the projects of a Gradle build into a request. */
record GradleRequest(GradleValues values, Supplier<Linter> linter, Surroundings surroundings) {

  private static final List<String> CONFIDENCES =
      List.of(Confidence.HIGH.word(), Confidence.MEDIUM.word(), Confidence.LOW.word());

  private static final Usage OPTIONS =
      new Usage(
          "check",
          "",
          List.of(),
          List.of(
              new Usage.OptionSection(
                  "Options", List.of(CheckCommand.NO_BASELINE, RunDetails.VERBOSE)),
              SettingsOptions.SECTION));

  /** Starts from the request of {@code eoslint check FOLDER}, so that both find the same. */
  LintRequest read() throws UsageException, SettingsException, IOException {
    LintRequest plain = new RequestReader(linter, surroundings).read(arguments());
    // The check of some subprojects keeps the settings file and the baseline of the whole check.
    List<Path> selected = values.paths("selected");
    List<Path> inputs = selected.isEmpty() ? plain.inputs() : selected;
    return new LintRequest(plain.root(), inputs, over(plain.settings()), modules())
        .withHome(plain.home());
  }

  /** Returns the file that the settings of {@code request} come from. */
  Optional<Path> settingsFile(LintRequest request) {
    return values.value("config").map(Path::of).or(request.folders()::settingsFile);
  }

  /** Returns how messages name a property of the extension. */
  static String property(String name) {
    return "'" + name + "' in eoslint { }";
  }

  /** Returns the command line that selects the same files and prints the same details. */
  Arguments arguments() throws UsageException {
    List<String> words = new ArrayList<>();
    if (values.isOn("verbose")) {
      words.add("--verbose");
    }
    if (values.isOn("noBaseline")) {
      words.add("--no-baseline");
    }
    for (String file : values.all("config")) {
      if (!Disk.isRegularFile(Path.of(file))) {
        throw new UsageException(
            "There is no settings file '%s', which %s names.".formatted(file, property("config")));
      }
      words.add("--config=" + file);
    }
    values.all("excludes").forEach(pattern -> words.add("--exclude=" + pattern));
    values.all("configuration").forEach(entry -> words.add("--configuration=" + entry));
    words.addAll(values.all("folders"));
    return Arguments.read(OPTIONS, words);
  }

  private LintSettings over(LintSettings inFile) throws UsageException {
    LintSettings all = values.truth("includeTests").map(inFile::withIncludeTests).orElse(inFile);
    all = values.truth("strict").map(all::withStrict).orElse(all);
    Gate gate = over(all.gate());
    all = all.withGate(any -> gate);
    all =
        word("minimumConfidence", CONFIDENCES, Confidence::of)
            .map(all::withMinimumConfidence)
            .orElse(all);
    all =
        word("minimumSeverity", SettingsOptions.SEVERITIES, Severity::of)
            .map(all::withMinimumSeverity)
            .orElse(all);
    all = kafkaVersion().map(all::withKafkaVersion).orElse(all);
    LibrarySettings libraries = all.libraries().withCache(values.path("cache"));
    all =
        all.withLibraries(values.truth("readLibraries").map(libraries::withRead).orElse(libraries));

    RuleSelection rules = new RuleSelection(values.all("select"), values.all("ignore"));
    Optional<String> unknown = rules.unknownRule(linter.get().catalogue());
    if (unknown.isPresent()) {
      throw new UsageException(unknown.get() + " 'gradle eoslintExplain' lists all rules.");
    }
    return rules.over(all, linter.get().catalogue());
  }

  private Gate over(Gate inFile) throws UsageException {
    Gate gate = values.truth("failOnGaps").map(inFile::withFailOnGaps).orElse(inFile);
    gate = values.truth("failOnIncomplete").map(gate::withFailOnIncomplete).orElse(gate);
    gate = values.truth("failOnStaleBaseline").map(gate::withFailOnStaleBaseline).orElse(gate);
    gate = values.truth("failOnUnchecked").map(gate::withFailOnUnchecked).orElse(gate);
    return word("failOn", FailingLevel.words(), FailingLevel::of)
        .map(gate::withFailOn)
        .orElse(gate);
  }

  private <T> Optional<T> word(
      String name, List<String> words, Function<String, Optional<T>> parser) throws UsageException {
    Optional<String> word = values.value(name);
    return word.isEmpty()
        ? Optional.empty()
        : Optional.of(Word.read(property(name), word.get(), words, parser));
  }

  private Optional<KafkaVersion> kafkaVersion() throws UsageException {
    Optional<String> text = values.value("kafkaVersion");
    Optional<KafkaVersion> version = text.flatMap(KafkaVersion::parse);
    if (text.isPresent() && version.isEmpty()) {
      throw new UsageException(
          "'%s', the value of %s, is not a version of Apache Kafka such as '3.9' or '4.0.1'."
              .formatted(text.get(), property("kafkaVersion")));
    }
    return version;
  }

  private List<ResolvedModule> modules() throws IOException {
    List<Path> descriptions = values.paths("modules");
    List<Path> classPaths = values.paths("classPaths");
    List<ResolvedModule> modules = new ArrayList<>();
    for (int index = 0; index < descriptions.size(); index++) {
      GradleValues module =
          new GradleValues(
              classPaths.isEmpty()
                  ? List.of(descriptions.get(index))
                  : List.of(descriptions.get(index), classPaths.get(index)));
      // What is no Java project is left to its script.
      if (module.value("folder").isPresent()) {
        modules.add(module(module));
      }
    }
    return modules;
  }

  private static ResolvedModule module(GradleValues module) {
    Map<String, String> versions = new HashMap<>();
    for (String dependency : module.all("dependencies")) {
      String[] parts = dependency.split(":", 3);
      versions.put(parts[0] + ":" + parts[1], parts[2]);
    }
    return new ResolvedModule(
        module.path("folder"),
        module.paths("sourceRoots"),
        module.paths("testRoots"),
        module.path("output"),
        versions,
        Map.of(),
        module.paths("jars"),
        module.paths("usedModules"),
        new CompiledClasses(module.paths("classes"), module.isOn("compiled")));
  }
}
