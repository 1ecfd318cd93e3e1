package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.dialect.effect.sql.Schema;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

/** Reads the SQL scripts and change logs of a project into a schema. */
final class SchemaFiles {
  private static final Pattern DEFINITION =
      Pattern.compile("(?i)\\b(create|alter|drop)\\s+(table|unique|index)\\b");
  private static final Pattern UNDO =
      Pattern.compile("(^|/)U\\d[^/]*__|(?i:rollback|[._/-]down[./])");
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private final JavaProject project;
  private final Consumer<CoverageGap> gaps;
  private final Schema schema = new Schema();

  private SchemaFiles(JavaProject project, Consumer<CoverageGap> gaps) {
    this.project = project;
    this.gaps = gaps;
  }

  static Schema read(JavaProject project, Consumer<CoverageGap> gaps) {
    SchemaFiles files = new SchemaFiles(project, gaps);
    Stream.of(FileKind.SQL, FileKind.XML, FileKind.YAML, FileKind.JSON)
        .flatMap(kind -> project.sources().files(kind).stream())
        .filter(file -> !UNDO.matcher(file.path()).find())
        .sorted(Comparator.comparing(file -> inVersionOrder(file.path())))
        .forEach(files::add);
    return files.schema;
  }

  /** Pads numbers, so that {@code V10} follows {@code V9}, and {@code V1.1} follows {@code V1}. */
  private static String inVersionOrder(String path) {
    return NUMBER
        .matcher(path.replace("__", " "))
        .replaceAll(
            number -> "0".repeat(Math.max(0, 20 - number.group().length())) + number.group());
  }

  private void add(SourceFile file) {
    String content = project.contentOf(file);
    if (FileKind.SQL.isOf(file.path())) {
      apply(content, offset -> project.sources().text(file).site(offset, offset + 1));
    } else if (content.contains("databaseChangeLog")) {
      for (String script : FileKind.XML.isOf(file.path()) ? ofXml(file) : ofYaml(file)) {
        apply(script, offset -> Site.startOf(file.path()));
      }
    }
  }

  private void apply(String script, IntFunction<Site> places) {
    if (DEFINITION.matcher(script).find()) {
      schema.read(script).ifPresent(offset -> unreadable(places.apply(offset)));
    }
  }

  private List<String> ofXml(SourceFile file) {
    try {
      return List.of(ChangeLogs.scriptOf(project.contentOf(file)));
    } catch (XMLStreamException malformed) {
      int line =
          malformed.getLocation() == null
              ? 1
              : Math.max(1, malformed.getLocation().getLineNumber());
      unreadable(new Site(file.path(), line, 1, line, 1));
      return List.of();
    }
  }

  private List<String> ofYaml(SourceFile file) {
    List<ConfigFile> read =
        ConfigReaders.read(file, project.sources().text(file)).stream().toList();
    read.stream()
        .flatMap(each -> each.notices().stream())
        .filter(notice -> notice.level() == Notice.Level.INCOMPLETE)
        .findFirst()
        .ifPresent(notice -> unreadable(notice.site()));
    return read.stream()
        .flatMap(each -> each.documents().stream())
        .map(ChangeLogs::scriptOf)
        .toList();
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
