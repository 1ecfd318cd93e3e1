package dev.eoslint.analyzer.infra.broker;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.ShellCommand;
import dev.eoslint.analyzer.model.TransactionVersion;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The level of the feature {@code transaction.version} that commands give to a cluster: in shell
 * scripts, and in the commands of containers and jobs.
 *
 * <p>Source: KIP-1022, for {@code kafka-storage format} and {@code kafka-features}.
 */
final class FeatureCommands {

  private static final String FEATURE = "transaction.version";

  private static final Pattern TOOL =
      Pattern.compile("(?:.*/)?kafka-(?:storage|features)(?:\\.sh)?");
  private static final Pattern LEVEL =
      Pattern.compile("(?:--feature=)?transaction\\.version(?:=(.*))?");
  private static final Pattern COMMAND_KEY =
      Pattern.compile("(.*)\\.(?:args|cmd|command|entrypoint|run|script|shell)(?:\\[\\d+])?");

  private static final Set<String> SETTING = Set.of("format", "upgrade", "downgrade", "disable");

  /** Programs and keywords that run what follows them. */
  private static final Set<String> RUNNING =
      Set.of(
          "bash", "do", "docker", "else", "env", "exec", "if", "kubectl", "oc", "podman", "sh",
          "ssh", "sudo", "then", "timeout", "until");

  private static final Set<String> WITHOUT_EFFECT = Set.of("--dry-run", "echo", "printf");

  private FeatureCommands() {}

  /** Returns the last level that each file sets, without the files that serve development. */
  static List<TransactionVersion> read(ConfigurationFiles files) {
    return Stream.of(FileKind.SHELL, FileKind.YAML)
        .flatMap(kind -> files.ofKind(kind).stream())
        .filter(file -> file.matters() && files.text(file).mentions(FEATURE))
        .filter(file -> DevelopmentSigns.in(file.path(), List.of()).isEmpty())
        .flatMap(file -> last(commands(file, files)).stream())
        .sorted(Comparator.comparing(TransactionVersion::site))
        .toList();
  }

  private static List<ShellCommand> commands(SourceFile file, ConfigurationFiles files) {
    return file.kind() == FileKind.SHELL
        ? ShellCommand.in(files.text(file))
        : files.documents(file).flatMap(FeatureCommands::commands).toList();
  }

  /** The command of a container and its arguments, each a text or a list, are one script. */
  private static Stream<ShellCommand> commands(ConfigDocument document) {
    Map<String, List<ConfigEntry>> scripts = new LinkedHashMap<>();
    for (ConfigEntry entry : document.entries()) {
      Matcher key = COMMAND_KEY.matcher(entry.key());
      if (key.matches()) {
        scripts.computeIfAbsent(key.group(1), first -> new ArrayList<>()).add(entry);
      }
    }
    return scripts.values().stream().flatMap(FeatureCommands::commands);
  }

  private static Stream<ShellCommand> commands(List<ConfigEntry> parts) {
    String script = parts.stream().map(ConfigEntry::value).collect(Collectors.joining(" "));
    return parts.stream()
        .filter(part -> part.value().contains(FEATURE))
        .reduce((earlier, later) -> later)
        .stream()
        .flatMap(part -> ShellCommand.in(script, part.site()).stream());
  }

  /** What {@code sh -c} or {@code ssh} get in quotes is a script again. */
  private static Stream<ShellCommand> unquoted(ShellCommand command) {
    return RUNNING.contains(command.program())
        ? ShellCommand.in(String.join(" ", command.words()), command.site()).stream()
        : Stream.of(command);
  }

  private static Optional<TransactionVersion> last(List<ShellCommand> commands) {
    return commands.stream()
        .flatMap(FeatureCommands::unquoted)
        .filter(FeatureCommands::setsFeatures)
        .flatMap(FeatureCommands::levels)
        .reduce((earlier, later) -> later);
  }

  private static boolean setsFeatures(ShellCommand command) {
    List<String> words = command.words();
    List<String> programs =
        RUNNING.contains(command.program()) ? words : List.of(command.program());
    return programs.stream().anyMatch(TOOL.asMatchPredicate())
        && !Collections.disjoint(words, SETTING)
        && Collections.disjoint(words, WITHOUT_EFFECT);
  }

  private static Stream<TransactionVersion> levels(ShellCommand command) {
    if (command.words().contains("upgrade")
        && command.words().stream().anyMatch(word -> word.startsWith("--release-version"))) {
      return Stream.of(new TransactionVersion("", command.site()));
    }
    String unnamed = command.words().contains("disable") ? "0" : "";
    return command.words().stream()
        .map(LEVEL::matcher)
        .filter(Matcher::matches)
        .map(level -> Objects.requireNonNullElse(level.group(1), unnamed))
        .map(level -> new TransactionVersion(level, command.site()));
  }
}
