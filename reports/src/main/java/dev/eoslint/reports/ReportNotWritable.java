package dev.eoslint.reports;

import java.io.IOException;
import java.nio.file.Path;

/** A report could not be written to the file that the user named. */
public final class ReportNotWritable extends IOException {

  private static final long serialVersionUID = 1L;

  ReportNotWritable(Path target, String reason, IOException cause) {
    super("The report '%s' cannot be written: %s.".formatted(target, reason), cause);
  }
}
