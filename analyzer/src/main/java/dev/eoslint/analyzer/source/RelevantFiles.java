package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.ignore.GitIgnore;
import java.util.List;

/** Says which files a copy of a project needs in order to be analyzed like the original. */
public final class RelevantFiles {

  private RelevantFiles() {}

  /** Returns whether a run reads the file or depends on its presence. */
  public static boolean includes(String path) {
    String name = Folders.name(path);
    return FileKind.of(name).isPresent()
        || name.equals(GitIgnore.FILE_NAME)
        || ProjectLayout.isModule(List.of(name));
  }
}
