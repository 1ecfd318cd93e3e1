package dev.eoslint.maven;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.util.Properties;

/** Finds the stream that ends on the user's console. */
final class StandardOutput {

  private StandardOutput() {}

  /**
   * Maven 4 prefixes the lines of {@code System.out}, which would hide annotations from GitHub. In
   * the daemon of mvnd, though, the descriptor leads to a log file, and only {@code System.out} is
   * forwarded to the client.
   */
  static OutputStream of(Properties systemProperties) {
    return systemProperties.containsKey("mvnd.id")
        ? System.out
        : new FileOutputStream(FileDescriptor.out);
  }
}
