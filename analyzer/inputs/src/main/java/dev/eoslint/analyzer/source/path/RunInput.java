package dev.eoslint.analyzer.source.path;

import java.nio.file.Path;
import java.util.List;

/**
 * A question that a run asks of the file system, of Git or of the build. Two runs with the same
 * options and the same answers have the same result.
 */
public record RunInput(Kind kind, Path path, List<String> arguments) {

  /** What is asked about the path. */
  public enum Kind {
    /** Whether it is missing, a file, a folder or a link to one of these. */
    TYPE,
    /** Its type and, for a file, its size. */
    ATTRIBUTES,
    REAL_PATH,
    CONTENT,
    /** The content of a jar. */
    ARCHIVE,
    ENTRIES,
    SUBFOLDERS,
    /** The entries that can be sources or hold some. */
    RELEVANT_ENTRIES,
    /** The Java files that generators have written for the module in a folder. */
    GENERATED_FILES,
    MODIFICATION_TIME,
    /** Whether it is older than the first argument by more than the second, in milliseconds. */
    OLDER,
    /** The merge base of its repository with the revision in the argument. */
    MERGE_BASE,
    /** The files that Git tracks below it. */
    TRACKED_FILES,
    /** The value of the build's property in the argument, whatever the path. */
    BUILD_PROPERTY,
    /** Nothing: the run fills this folder from other inputs. */
    SCRATCH_FOLDER
  }

  /** Creates a question without arguments. */
  public RunInput(Kind kind, Path path) {
    this(kind, path, List.of());
  }

  /** Tells the listener of the current run, if there is one, that this is about to be asked. */
  public void announce() {
    RunThread.currentListener().accept(this);
  }
}
