package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.Disk;
import java.nio.file.Path;

/** What the baseline is called, for those who look for it without reading it. */
public final class BaselineName {

  /** The name that a new baseline gets. */
  public static final String USUAL = ".eoslint-baseline.jsonl";

  private BaselineName() {}

  /** Returns the baseline in a folder, which need not exist. */
  public static Path in(Path folder) {
    Path usual = folder.resolve(USUAL);
    Path inCapitals = folder.resolve(FileKind.withUpperCaseExtension(USUAL));
    return !Disk.exists(usual) && Disk.exists(inCapitals) ? inCapitals : usual;
  }
}
