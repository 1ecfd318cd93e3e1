package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.Workers;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Dependencies that only imports show, as in Bazel and Ant builds or with Gradle's convention
 * plugins.
 *
 * <p>An import in Kafka code counts if it stays within the importer's organisation ({@code
 * com.acme}) and exactly one module declares the type.
 */
final class ImportedModules {
  private static final int FILES_PER_THREAD = 16;
  private static final Pattern TOP_LEVEL_TYPE =
      Pattern.compile("(\\w+\\.\\w+\\.)[a-z0-9_.]*(?<=\\.)([A-Z]\\w*)");

  private static final Pattern PRODUCER_BEAN =
      Pattern.compile("@Bean\\b[^;{]{0,200}?\\bKafkaProducer<[^;{()]{0,100}>\\s++\\w++\\(");

  /** A parameter in the file of a Spring component. */
  private static final Pattern INJECTED_PRODUCER =
      Pattern.compile(
          "(?s)\\A(?=.*@(?:Component|Service|RestController)\\b).*\\bKafkaProducer<[^;{()]{0,100}>\\s++\\w++[,)]");

  private final SourceTree sources;
  private final Frontend frontend;
  private final Modules modules;

  private ImportedModules(SourceTree sources, Frontend frontend, Modules modules) {
    this.sources = sources;
    this.frontend = frontend;
    this.modules = modules;
  }

  /** Returns {@code declared} with the dependencies that it lacks. */
  static Modules addTo(Modules declared, SourceTree sources, Frontend frontend) {
    return declared.withSources().size() < 2
        ? declared
        : declared.with(new ImportedModules(sources, frontend, declared).find());
  }

  private Map<ApplicationModule, Set<ApplicationModule>> find() {
    List<SourceFile> files =
        sources.mattering(FileKind.JAVA).stream().filter(file -> !file.test()).toList();
    List<Frontend.Declarations> declarations =
        Workers.map(files, FILES_PER_THREAD, frontend::declarations);
    Map<ApplicationModule, Set<ApplicationModule>> missing = new HashMap<>();
    for (int index = 0; index < files.size(); index++) {
      ApplicationModule importer = modules.owning(files.get(index).path());
      Frontend.Declarations file = declarations.get(index);
      for (JavaFile.Import imported : file.imports()) {
        declaring(imported.name(), file.packageName())
            .filter(module -> !modules.partsOf(importer).contains(module))
            .ifPresent(module ->
                missing.computeIfAbsent(importer, first -> new LinkedHashSet<>()).add(module));
      }
    }
    addClientBeans(files, missing);
    return missing;
  }

  /**
   * No import leads from an injected client to its bean, so without build files the only such bean
   * is meant.
   */
  private void addClientBeans(
      List<SourceFile> files, Map<ApplicationModule, Set<ApplicationModule>> missing) {
    List<SourceFile> undeclared =
        files.stream()
            .filter(
                file -> modules.dependenciesOf(modules.owning(file.path())).artifacts().isEmpty())
            .toList();
    List<ApplicationModule> makers =
        undeclared.stream()
            .filter(file -> sources.text(file).mentions(PRODUCER_BEAN))
            .map(file -> modules.owning(file.path()))
            .distinct()
            .toList();
    if (makers.size() != 1) {
      return;
    }
    for (SourceFile file : undeclared) {
      ApplicationModule user = modules.owning(file.path());
      if (!modules.partsOf(user).contains(makers.get(0))
          && sources.text(file).mentions(INJECTED_PRODUCER)) {
        missing.computeIfAbsent(user, first -> new LinkedHashSet<>()).add(makers.get(0));
      }
    }
  }

  private Optional<ApplicationModule> declaring(String imported, String importingPackage) {
    Matcher type = TOP_LEVEL_TYPE.matcher(imported);
    if (!type.lookingAt() || !(importingPackage + ".").startsWith(type.group(1))) {
      return Optional.empty();
    }
    String path = "/" + type.group().replace('.', '/') + ".java";
    List<SourceFile> found =
        sources.javaFilesNamed(type.group(2)).stream()
            .filter(file -> file.path().endsWith(path))
            .limit(2)
            .toList();
    return found.size() == 1 ? Optional.of(modules.owning(found.get(0).path())) : Optional.empty();
  }
}
