package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.ShellCommand;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.infra.compose.ComposeVariables;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The {@code .env} files that Compose files and launch scripts name. */
final class EnvFiles {
  private static final String OPTION = "--env-file";
  private static final Set<String> LOADERS = Set.of("source", ".", "export");
  private static final Set<String> LAUNCHERS =
      Set.of("java", "mvn", "mvnw", "gradle", "gradlew", "run");

  /** Scripts name their own folder as {@code $DIR/} or {@code $(dirname $0)/}. */
  private static final Pattern OWN_FOLDER = Pattern.compile("^.*\\$[^/]*/|^\\$\\(|\\)$");

  private final ConfigurationFiles files;
  private final Modules modules;
  private final Map<SourceFile, List<ShellCommand>> scripts = new LinkedHashMap<>();
  private final Map<SourceFile, ConfigFile> read = new LinkedHashMap<>();

  EnvFiles(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.modules = modules;
    if (!files.ofKind(FileKind.DOTENV).isEmpty()) {
      files.ofKind(FileKind.SHELL).stream()
          .filter(script -> files.text(script).mentions(".env"))
          .forEach(script -> scripts.put(script, ShellCommand.in(files.text(script))));
    }
  }

  /** Returns the document of a Compose file with the variables of its {@code .env} files. */
  ConfigDocument appliedTo(ConfigDocument compose, SourceFile file) {
    List<ConfigEntry> project = new ArrayList<>();
    scripts.forEach((script, commands) ->
        commands.stream()
            .filter(command -> runsCompose(command, script, file))
            .flatMap(command -> options(command, OPTION))
            .flatMap(name -> fileNamedBy(script, name).stream())
            .forEach(named -> project.addAll(entries(named))));
    if (project.isEmpty()) {
      project.addAll(entries(file.folder(), ".env"));
    }
    return new ComposeVariables(project, name -> entries(file.folder(), name)).appliedTo(compose);
  }

  private static boolean runsCompose(ShellCommand command, SourceFile script, SourceFile compose) {
    List<String> named = Stream.concat(options(command, "-f"), options(command, "--file")).toList();
    return isCompose(command)
        && (named.isEmpty()
            ? script.folder().equals(compose.folder())
            : named.stream().anyMatch(name -> Folders.name(name).equals(compose.name())));
  }

  private static boolean isCompose(ShellCommand command) {
    return command.words().contains("compose") || command.program().equals("docker-compose");
  }

  /** Returns the variables that scripts load before they start an application, by module. */
  Map<ApplicationModule, Map<String, List<Value>>> launched() {
    Map<ApplicationModule, Map<String, List<Value>>> launched = new LinkedHashMap<>();
    scripts.forEach((script, commands) -> {
      List<ApplicationModule> applications =
          modules.applicationsIn(modules.owning(script.path()).root());
      if (applications.size() == 1 && commands.stream().anyMatch(EnvFiles::launches)) {
        Map<String, List<Value>> all =
            launched.computeIfAbsent(applications.get(0), any -> new LinkedHashMap<>());
        exportedBy(script, commands)
            .forEach(
                (name, value) -> all.computeIfAbsent(name, any -> new ArrayList<>()).add(value));
      }
    });
    return launched;
  }

  /** A sourced variable stays in the shell unless the script or its file exports it. */
  private Map<String, Value> exportedBy(SourceFile script, List<ShellCommand> commands) {
    Map<String, Value> variables = new LinkedHashMap<>();
    ShellExports exports = new ShellExports(files.text(script));
    for (ShellCommand command : commands) {
      exports.run(command);
      for (SourceFile file :
          loaded(command).flatMap(name -> fileNamedBy(script, name).stream()).toList()) {
        for (ConfigEntry entry : entries(file)) {
          variables.put(
              entry.key(),
              Placeholders.resolve(
                  entry.value(),
                  entry.site(),
                  PlaceholderSyntax.SHELL,
                  name -> Optional.ofNullable(variables.get(name))));
          if (!isPlainSource(command)) {
            exports.add(entry.key());
          }
        }
        ShellCommand.in(files.text(file)).forEach(exports::run);
      }
    }
    variables.keySet().removeIf(name -> !exports.has(name));
    return variables;
  }

  /** In {@code source <(sed ... .env)}, the filter may add the {@code export}. */
  private static boolean isPlainSource(ShellCommand command) {
    return (command.words().contains("source") || command.words().contains("."))
        && command.words().stream()
            .noneMatch(word ->
                word.contains("export") || word.startsWith("<(") || word.startsWith(OPTION));
  }

  private static boolean launches(ShellCommand command) {
    return command.words().stream().map(Folders::name).anyMatch(LAUNCHERS::contains);
  }

  private static Stream<String> loaded(ShellCommand command) {
    if (command.words().stream().anyMatch(LOADERS::contains)
        && !command.words().contains("docker")) {
      return command.words().stream().filter(word -> !word.contains("="));
    }
    return isCompose(command) ? Stream.empty() : options(command, OPTION);
  }

  private static Stream<String> options(ShellCommand command, String option) {
    List<String> words =
        command.words().stream().flatMap(word -> Stream.of(word.split("=", 2))).toList();
    return IntStream.range(1, words.size())
        .filter(index -> words.get(index - 1).equals(option))
        .mapToObj(words::get);
  }

  /** A script is started in its own folder or in that of its project. */
  private Optional<SourceFile> fileNamedBy(SourceFile script, String word) {
    String name = OWN_FOLDER.matcher(word).replaceAll("");
    return FileKind.DOTENV.isOf(name)
        ? fileIn(script.folder(), name).or(() -> fileIn(modules.owning(script.path()).root(), name))
        : Optional.empty();
  }

  private Optional<SourceFile> fileIn(String folder, String name) {
    return Folders.resolve(folder, name).flatMap(files::file);
  }

  private List<ConfigEntry> entries(String folder, String name) {
    return fileIn(folder, name).map(this::entries).orElseGet(List::of);
  }

  private List<ConfigEntry> entries(SourceFile file) {
    return read.computeIfAbsent(file, any -> ConfigReaders.dotEnv().read(files.text(file)))
        .entries()
        .toList();
  }

  /** Returns what could not be read of the files that were asked for so far. */
  Stream<CoverageGap> gaps() {
    return read.values().stream()
        .flatMap(file -> file.notices().stream())
        .map(notice ->
            new CoverageGap(
                notice.site(),
                CoverageGap.Kind.UNREADABLE_FILE,
                notice.message(),
                "Fix the file so that its variables are checked, or exclude it."));
  }
}
