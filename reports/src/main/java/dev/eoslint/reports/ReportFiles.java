package dev.eoslint.reports;

import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes reports to files so that a reader sees a whole report or none. */
@DirectFileAccess("It looks only at the file that it replaces.")
public final class ReportFiles {

  private ReportFiles() {}

  /**
   * Writes {@code content} to {@code target}, creating folders as needed. What was there before
   * stays until the new report is complete, and stays for good when it cannot be completed.
   *
   * @throws ReportNotWritable when the target, or the folder it is to lie in, cannot be written
   */
  public static void write(Path target, Content content) throws ReportNotWritable {
    try {
      if (isDevice(target)) {
        writeInPlace(target, content);
      } else {
        AtomicFiles.write(target, content::writeTo);
      }
    } catch (IOException failure) {
      throw new ReportNotWritable(target, AtomicFiles.reason(failure), failure);
    }
  }

  /** Returns whether {@code target} is something that must not be replaced, such as a pipe. */
  private static boolean isDevice(Path target) {
    return Files.exists(target) && !Files.isRegularFile(target) && !Files.isDirectory(target);
  }

  private static void writeInPlace(Path target, Content content) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(target))) {
      content.writeTo(out);
    }
  }

  /** Writes the content of a file. */
  @FunctionalInterface
  public interface Content {

    /**
     * Writes everything to {@code out}, which the caller closes.
     *
     * @throws IOException when {@code out} cannot be written
     */
    void writeTo(OutputStream out) throws IOException;
  }
}
