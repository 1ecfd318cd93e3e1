package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.regex.Pattern;

/** All files and modules of a run. */
record Repository(
    SourceTree sources, Modules modules, ModuleFiles files, ConfigurationFiles configuration) {

  /** Returns whether the text of a file, without its comments, holds {@code pattern}. */
  boolean holds(SourceFile file, Pattern pattern) {
    return pattern.matcher(sources.text(file).withoutComments().content()).find();
  }
}
