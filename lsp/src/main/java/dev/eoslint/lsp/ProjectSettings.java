package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.path.Disk;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings in force.
 *
 * @param values the last valid settings; the defaults if the file was never valid
 * @param errors what is wrong with the file now
 */
record ProjectSettings(LintSettings values, List<Notice> errors) {

  static final ProjectSettings DEFAULTS = new ProjectSettings(LintSettings.defaults(), List.of());

  /** Reads the nearest settings file again, from the editor if it is open there. */
  ProjectSettings reload(
      ProjectFolders folders, Map<Path, Revision> open, RuleCatalogue catalogue) {
    Optional<Path> file =
        folders.upwards().stream()
            .flatMap(folder -> SettingsFile.SPELLINGS.stream().map(folder::resolve))
            .filter(each -> open.containsKey(each) || Disk.isRegularFile(each))
            .findFirst();
    if (file.isEmpty()) {
      return DEFAULTS;
    }
    Revision buffer = open.get(file.get());
    try {
      LintSettings read =
          buffer == null
              ? SettingsFile.read(file.get(), catalogue)
              : SettingsFile.read(buffer.text(), catalogue);
      return new ProjectSettings(folders.fromRoot(read, file.get()), List.of());
    } catch (SettingsException wrong) {
      return new ProjectSettings(values, wrong.problems());
    }
  }
}
