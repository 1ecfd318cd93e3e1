package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.dialect.effect.sql.Schema;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

/** Reads the SQL scripts and change logs of a project into a schema. */
@TextParser
final class SchemaFiles {
  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?i)\\b(create|alter|drop|rename)\\s++(?:\\w++\\s++){0,2}?(table|unique|index)\\b");
  private static final Pattern FORMATTED_SQL = Pattern.compile("(?i)\\W*liquibase formatted sql");

  private static final Pattern ROOT_SETTING =
      Pattern.compile(
          "(?im)^[^#\\n]*?change-?log(?:File)?[ \\t]*[:=][^#\\n]*?([\\w./-]+\\.(?:xml|ya?ml|json|sql))");

  /** Those of Spring Boot and of Quarkus. */
  private static final List<String> DEFAULT_ROOTS =
      List.of("/db/changelog/db.changelog-master.yaml", "/db/changeLog.xml");

  private final Map<String, SourceFile> files = new LinkedHashMap<>();
  private final Map<String, List<ChangeLogs.Part>> changeLogs = new HashMap<>();
  private final Set<String> applied = new HashSet<>();
  private final JavaProject project;
  private final Consumer<CoverageGap> gaps;
  private final Schema schema = new Schema();

  private SchemaFiles(JavaProject project, Consumer<CoverageGap> gaps) {
    this.project = project;
    this.gaps = gaps;
  }

  static Schema read(JavaProject project, Consumer<CoverageGap> gaps) {
    SchemaFiles reader = new SchemaFiles(project, gaps);
    Stream.of(FileKind.SQL, FileKind.XML, FileKind.YAML, FileKind.JSON)
        .flatMap(kind -> project.sources().files(kind).stream())
        .filter(file ->
            FileKind.SQL.isOf(file.path()) || project.contentOf(file).contains("databaseChangeLog"))
        .sorted(Comparator.comparing(SourceFile::path, MigrationPaths.ORDER))
        .forEach(file -> reader.files.put(file.path(), file));
    reader.entryPoints().forEach(reader::run);
    return reader.schema;
  }

  /** Liquibase only runs what its root includes. If no root is known, each file may be one. */
  private List<SourceFile> entryPoints() {
    Set<String> included =
        files.values().stream().flatMap(this::includedBy).collect(Collectors.toSet());
    List<SourceFile> roots = roots();
    return files.values().stream()
        .filter(file ->
            roots.contains(file)
                || (!included.contains(file.path())
                    && !MigrationPaths.isUndo(file.path())
                    && (roots.isEmpty() || !isOfLiquibase(file))))
        .toList();
  }

  private List<SourceFile> roots() {
    if (files.values().stream().noneMatch(this::isOfLiquibase)
        || project.mentions("setChangeLog")) {
      return List.of();
    }
    List<String> configured =
        Stream.of(FileKind.PROPERTIES, FileKind.YAML)
            .flatMap(kind -> project.sources().files(kind).stream())
            .flatMap(file -> ROOT_SETTING.matcher(project.contentOf(file)).results())
            .map(setting -> MigrationPaths.normalized(setting.group(1)))
            .toList();
    List<String> names = configured.isEmpty() ? DEFAULT_ROOTS : configured;
    return files.values().stream()
        .filter(file -> names.stream().anyMatch(("/" + file.path())::endsWith))
        .toList();
  }

  /** The header is a comment to SQL, but a directive to Liquibase. */
  private boolean isOfLiquibase(SourceFile file) {
    return !FileKind.SQL.isOf(file.path())
        || FORMATTED_SQL.matcher(project.sources().text(file).content()).lookingAt()
        || (Guess.LIQUIBASE_FOLDER.matches(file.path()) && !MigrationPaths.isOfFlyway(file.path()));
  }

  private Stream<String> includedBy(SourceFile file) {
    return partsOf(file).stream()
        .flatMap(part ->
            part instanceof ChangeLogs.Include include
                ? MigrationPaths.resolve(include, file.path(), files.keySet()).stream()
                : Stream.<String>empty())
        .filter(path -> !path.equals(file.path()));
  }

  private List<ChangeLogs.Part> partsOf(SourceFile file) {
    return FileKind.SQL.isOf(file.path())
        ? List.of()
        : changeLogs.computeIfAbsent(
            file.path(), path -> FileKind.XML.isOf(path) ? ofXml(file) : ofYaml(file));
  }

  private void run(SourceFile file) {
    if (!applied.add(file.path())) {
      return;
    } else if (project.sources().isTooLarge(file)) {
      skip(file);
      return;
    }
    if (FileKind.SQL.isOf(file.path())) {
      apply(
          project.sources().text(file).content(),
          offset -> project.sources().text(file).site(offset, offset + 1));
    }
    for (ChangeLogs.Part part : partsOf(file)) {
      if (part instanceof ChangeLogs.Script script) {
        apply(script.sql(), offset -> Site.startOf(file.path()));
      } else if (part instanceof ChangeLogs.Include include) {
        List<String> found = MigrationPaths.resolve(include, file.path(), files.keySet());
        if (found.isEmpty()) {
          schema.skipChange();
        }
        found.stream().flatMap(path -> Stream.ofNullable(files.get(path))).forEach(this::run);
      }
    }
  }

  private void apply(String script, IntFunction<Site> places) {
    if (DEFINITION.matcher(script).find()) {
      schema.read(script).ifPresent(offset -> unreadable(places.apply(offset)));
    }
  }

  private List<ChangeLogs.Part> ofXml(SourceFile file) {
    try {
      return ChangeLogs.partsOf(project.contentOf(file));
    } catch (XMLStreamException malformed) {
      int line =
          malformed.getLocation() == null
              ? 1
              : Math.max(1, malformed.getLocation().getLineNumber());
      unreadable(new Site(file.path(), line, 1, line, 1));
      return List.of();
    }
  }

  private List<ChangeLogs.Part> ofYaml(SourceFile file) {
    List<ConfigFile> read =
        ConfigReaders.read(file, project.sources().text(file)).stream().toList();
    read.stream()
        .flatMap(each -> each.notices().stream())
        .filter(notice -> notice.level() == Notice.Level.INCOMPLETE)
        .findFirst()
        .ifPresent(notice -> unreadable(notice.site()));
    return read.stream()
        .flatMap(each -> each.documents().stream())
        .flatMap(document -> ChangeLogs.partsOf(document).stream())
        .toList();
  }

  private void skip(SourceFile file) {
    schema.skipChange();
    gaps.accept(
        new CoverageGap(
            Site.startOf(file.path()),
            CoverageGap.Kind.UNREADABLE_FILE,
            "This file is larger than %d MiB, so the unique keys that it may define are not known."
                .formatted(SourceTree.MAXIMAL_SIZE >> 20),
            "Move its data to another file, and exclude that one."));
  }

  private void unreadable(Site site) {
    gaps.accept(
        new CoverageGap(
            site,
            CoverageGap.Kind.UNREADABLE_FILE,
            "This schema file cannot be parsed, so the unique keys of its tables are not known.",
            "Fix the file, or exclude it if it is not part of the application."));
  }
}
