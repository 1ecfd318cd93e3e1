package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Promise;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The file in which a project says how it wants to be linted. */
public final class SettingsFile {

  /** What the file can be called; of several in one folder the first counts. */
  public static final List<String> NAMES =
      List.of(".eoslint.yml", "eoslint.yml", ".eoslint.yaml", "eoslint.yaml");

  /** The {@link #NAMES}, and then the same with their extensions in capitals. */
  public static final List<String> SPELLINGS =
      Stream.concat(NAMES.stream(), NAMES.stream().map(FileKind::withUpperCaseExtension)).toList();

  private SettingsFile() {}

  /** Returns the settings file in {@code root}. */
  public static Optional<Path> find(Path root) {
    return SPELLINGS.stream().map(root::resolve).filter(Disk::isRegularFile).findFirst();
  }

  /**
   * Returns the settings of the file in {@code root}; the defaults when there is none.
   *
   * @param catalogue the rules that the file may name
   * @throws SettingsException when the file cannot be read or says something unknown
   */
  public static LintSettings readIn(Path root, RuleCatalogue catalogue) throws SettingsException {
    Optional<Path> file = find(root);
    return file.isPresent() ? read(file.get(), catalogue) : LintSettings.defaults();
  }

  /**
   * Returns the settings that {@code file} says, and the defaults for the rest.
   *
   * @param catalogue the rules that the file may name
   * @throws SettingsException when the file cannot be read or says something unknown
   */
  public static LintSettings read(Path file, RuleCatalogue catalogue) throws SettingsException {
    return read(text(file), catalogue);
  }

  /**
   * Like {@link #read(Path, RuleCatalogue)}, for a text that need not be on disk.
   *
   * @param text has the absolute path of the file
   */
  public static LintSettings read(SourceText text, RuleCatalogue catalogue)
      throws SettingsException {
    ConfigFile parsed = ConfigReaders.yaml().read(text);
    if (!parsed.notices().isEmpty()) {
      throw new SettingsException(parsed.notices());
    }
    List<ConfigEntry> entries =
        parsed.documents().stream().map(ConfigDocument::entries).flatMap(List::stream).toList();
    if (entries.isEmpty()) {
      requireNoColon(text);
    }
    return new SettingsReader(text, catalogue).read(entries);
  }

  /** Refuses {@code strict:true}, which YAML takes for a text and not for a setting. */
  private static void requireNoColon(SourceText text) throws SettingsException {
    int colon =
        new SourceText(NAMES.getFirst(), text.content()).withoutComments().content().indexOf(':');
    if (colon >= 0) {
      throw new SettingsException(
          List.of(
              new Notice(
                  Notice.Level.INCOMPLETE,
                  text.site(colon, colon + 1),
                  "A setting needs a plain space after its colon.")));
    }
  }

  /** Rewrites the places in a settings file so that reports can show them like any other. */
  public static LintSettings relativeTo(Path root, LintSettings settings) {
    UnaryOperator<Site> relative =
        site -> {
          Path file = FileNames.resolve(root, site.file());
          String path =
              file.startsWith(root) ? TreePath.of(root, file).toString() : FileNames.name(file);
          return new Site(
              path, site.startLine(), site.startColumn(), site.endLine(), site.endColumn());
        };
    List<GuaranteeSetting> guarantees = new ArrayList<>();
    for (GuaranteeSetting each : settings.guarantees()) {
      Promise moved =
          new Promise(each.promise().guarantee(), relative.apply(each.promise().site()));
      guarantees.add(new GuaranteeSetting(each.pipelines(), moved));
    }
    List<PathOverride> overrides =
        settings.overrides().stream()
            .map(it -> new PathOverride(it.paths(), it.rules(), relative.apply(it.site())))
            .toList();
    return settings
        .withRuntime(settings.runtime().mapSites(relative))
        .withGuarantees(guarantees)
        .withOverrides(overrides);
  }

  private static SourceText text(Path file) throws SettingsException {
    try {
      return SourceText.read(file);
    } catch (IOException unreadable) {
      throw new SettingsException(
          FileNames.toString(file),
          "The settings file cannot be read: " + AtomicFiles.reason(unreadable) + ".");
    }
  }
}
