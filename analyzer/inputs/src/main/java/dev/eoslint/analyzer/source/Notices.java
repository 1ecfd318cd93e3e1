package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.model.Site;
import java.nio.charset.Charset;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** What reading has to tell so far; each notice once. Safe for use from several threads. */
final class Notices {

  static final String INPUT_UNREADABLE = "The path to analyze does not exist or cannot be read.";
  static final String INPUT_OUTSIDE_ROOT =
      "The path to analyze leads out of the root through a symbolic link and was not read.";
  static final String LINK_OUTSIDE_ROOT =
      "The symbolic link leads to nothing or out of the root and was not followed.";
  static final String FOLDER_UNREADABLE = "The folder could not be read.";
  static final String FILE_UNREADABLE = "The file could not be read.";
  static final String IGNORE_FILE_UNREADABLE =
      "The file could not be read: what it ignores was analyzed too.";
  static final String TRACKED_FILES_UNKNOWN =
      "'git ls-files' failed, so ignored files were skipped even if Git tracks them.";

  private final NavigableSet<Notice> notices = new ConcurrentSkipListSet<>();

  static String tooLarge(int limit) {
    return "The file is larger than " + (limit >> 20) + " MiB and was not analyzed.";
  }

  static Notice invalidBytes(Site first, Charset charset) {
    return new Notice(
        Notice.Level.NOTE,
        first,
        "The file is not valid %s, so a placeholder stands for each unreadable character."
            .formatted(charset));
  }

  /** Names a file that is not text. Without a trigger word, it leaves the run complete. */
  void notText(String path, boolean matters) {
    String message = "The file " + SourceText.NOT_TEXT + " and was not analyzed.";
    notices.add(
        matters
            ? of(Notice.Level.INCOMPLETE, path, message)
            : Notice.prominent(Site.startOf(path), message));
  }

  /** Tells that something that may matter is not analysed. */
  void incomplete(String path, String message) {
    add(Notice.Level.INCOMPLETE, path, message);
  }

  /** Tells something by which nothing is lost. */
  void note(String path, String message) {
    add(Notice.Level.NOTE, path, message);
  }

  /** Returns the notices in their natural order. */
  List<Notice> sorted() {
    return List.copyOf(notices);
  }

  /** Returns the notices about one file. */
  List<Notice> about(String path) {
    return notices.stream().filter(notice -> notice.site().file().equals(path)).toList();
  }

  private void add(Notice.Level level, String path, String message) {
    notices.add(of(level, path, message));
  }

  static Notice of(Notice.Level level, String path, String message) {
    return new Notice(level, Site.startOf(path.isEmpty() ? "." : path), message);
  }
}
