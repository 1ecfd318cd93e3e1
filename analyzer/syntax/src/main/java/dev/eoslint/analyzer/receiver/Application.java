package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The modules that run in one process with some code.
 *
 * @param mains the module of that code, or the applications that use it if it is a library
 * @param parts these and all that they depend on
 * @param settings the entries of their {@code application} files, those without a profile first
 */
record Application(
    Repository repository,
    List<ApplicationModule> mains,
    List<ApplicationModule> parts,
    Deferred<List<ConfigEntry>> settings) {

  private static final Pattern SETTINGS_FILE =
      Pattern.compile("(application|bootstrap)(-[\\w.-]+)?\\.(properties|ya?ml)");
  private static final Pattern INNERMOST_PLACEHOLDER =
      Pattern.compile("\\$\\{([^:{}]*+)(?::((?:[^{}]|\\{}){0,300}+))?}");
  private static final int MOST_PLACEHOLDERS = 16;
  private static final String DEFAULT_PORT = "8080";

  static Application of(ApplicationModule module, Repository repository) {
    Modules modules = repository.modules();
    List<ApplicationModule> users =
        modules.withSources().stream()
            .filter(each -> modules.partsOf(each).contains(module))
            .filter(each -> modules.isService(each) || modules.applications().contains(each))
            .toList();
    List<ApplicationModule> mains =
        users.isEmpty() || users.contains(module) ? List.of(module) : users;
    List<ApplicationModule> parts =
        Stream.concat(mains.stream(), mains.stream().flatMap(it -> modules.partsOf(it).stream()))
            .distinct()
            .toList();
    return new Application(
        repository, mains, parts, new Deferred<>(() -> settingsOf(parts, repository)));
  }

  private static List<ConfigEntry> settingsOf(
      List<ApplicationModule> parts, Repository repository) {
    return repository
        .files()
        .of(parts)
        .filter(file -> !file.test() && SETTINGS_FILE.matcher(file.name()).matches())
        .sorted(Comparator.comparing(file -> file.name().contains("-")))
        .flatMap(file -> repository.configuration().read(file).stream())
        .flatMap(ConfigFile::entries)
        .toList();
  }

  /** Returns what a host or a route may call it. */
  List<String> names() {
    return mains.stream().flatMap(main -> main.names().stream()).distinct().toList();
  }

  /** Returns its code and resources. Scripts and other files beside them do not run in it. */
  Stream<SourceFile> files() {
    return repository
        .files()
        .of(parts)
        .filter(file -> !file.test() && !file.isInLibrary())
        .filter(file ->
            isCode(file)
                || ("/" + file.path()).contains("/src/")
                || SETTINGS_FILE.matcher(file.name()).matches());
  }

  static boolean isCode(SourceFile file) {
    return file.kind() == FileKind.JAVA || file.kind() == FileKind.OTHER_JVM_SOURCE;
  }

  /** Returns the values of some settings in all profiles. */
  Stream<String> valuesOf(String... keys) {
    return Stream.of(keys).flatMap(this::written).map(this::resolve).distinct();
  }

  boolean mayListenOn(String port) {
    List<String> ports = valuesOf("server.port", "quarkus.http.port").toList();
    return ports.isEmpty() ? port.equals(DEFAULT_PORT) : ports.contains(port);
  }

  /** Returns a text with its placeholders filled in, and with braces for those without a value. */
  String resolve(String text) {
    String resolved = text;
    for (int count = 0; count < MOST_PLACEHOLDERS; count++) {
      Matcher placeholder = INNERMOST_PLACEHOLDER.matcher(resolved);
      if (!placeholder.find()) {
        break;
      }
      String value =
          written(placeholder.group(1))
              .findFirst()
              .or(() -> Optional.ofNullable(placeholder.group(2)))
              .orElse(UrlPath.UNKNOWN);
      resolved = placeholder.replaceFirst(Matcher.quoteReplacement(value));
    }
    return resolved;
  }

  private Stream<String> written(String key) {
    String plain = Words.joined(key);
    return settings.get().stream()
        .filter(entry -> Words.joined(entry.key()).equals(plain))
        .map(ConfigEntry::value);
  }
}
