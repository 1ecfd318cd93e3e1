package dev.eoslint.cli;

import java.io.FileOutputStream;
import java.io.IOException;

/**
 * Lets one {@code ./eoslint} build at a time. The system frees a file's lock however its holder
 * ends, but Linux and macOS have no command in common that takes one. The script runs this source
 * file before anything is built, so it may use only the JDK.
 */
public final class BuildLock {

  private BuildLock() {}

  /**
   * Waits for the lock, and then prints "locked" until no process has the other end of standard
   * output open. Once the pipe is full, that costs no time.
   *
   * @param arguments the file to lock
   */
  public static void main(String[] arguments) throws IOException {
    try (FileOutputStream file = new FileOutputStream(arguments[0], /* append= */ true)) {
      if (file.getChannel().tryLock() == null) {
        System.err.println("Waiting for another run to build eoslint.");
        file.getChannel().lock();
      }
      while (!System.out.checkError()) {
        System.out.print("locked\n");
      }
    }
  }
}
