package dev.eoslint.differential.protocol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * A generated application. Its slip only says how it was made: some slips do no harm in some
 * styles, and some styles mishandle a failure without one. Its runs decide what it does.
 *
 * @param name its package
 * @param styles its fragments
 * @param files the text of each source file by its name
 */
record Program(String name, String slip, List<String> styles, SortedMap<String, String> files) {
  static final String NO_SLIP = "none";

  /** Returns the fault of which {@code slip} is a variant. */
  static String faultOf(String slip) {
    return slip.replaceFirst("/.*", "");
  }

  /** Writes it as a project that eoslint can lint, and returns {@code folder}. */
  Path writeTo(Path folder) throws IOException {
    Path sources = Files.createDirectories(folder.resolve("src/main/java").resolve(name));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(sources.resolve(file.getKey()), file.getValue());
    }
    return folder;
  }
}
