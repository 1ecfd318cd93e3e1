package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Keeps texts that were derived from jars, under a digest of all that they depend on. A file that
 * is missing or damaged is derived again, and a folder that cannot be written only costs time.
 */
@DirectFileAccess("Its texts follow from the jars, which are inputs.")
public record LibraryCache(Optional<Path> folder) {
  /** Changes with whatever changes a derived text, such as the decompiler or its options. */
  private static final String FORMAT = "3";

  /** Returns the SHA-256 hash of lines. */
  public static String key(Stream<String> parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      parts.forEach(part -> digest.update((part + "\n").getBytes(StandardCharsets.UTF_8)));
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Derives a text. */
  @FunctionalInterface
  interface Derivation {
    String get() throws IOException;
  }

  String get(Supplier<Stream<String>> inputs, Derivation derivation) throws IOException {
    if (folder.isEmpty()) {
      return derivation.get();
    }
    String key = key(Stream.concat(Stream.of(FORMAT), inputs.get()));
    Path file = folder.get().resolve(key.substring(0, 2)).resolve(key.substring(2));
    Optional<String> kept = read(file);
    if (kept.isPresent()) {
      return kept.get();
    }
    String text = derivation.get();
    write(file, text);
    return text;
  }

  private static Optional<String> read(Path file) {
    try {
      String[] lines = Files.readString(file).split("\n", 2);
      return lines.length == 2 && lines[0].equals(seal(lines[1]))
          ? Optional.of(lines[1])
          : Optional.empty();
    } catch (IOException absent) {
      return Optional.empty();
    }
  }

  private static void write(Path file, String text) {
    try {
      AtomicFiles.write(
          file, out -> out.write((seal(text) + "\n" + text).getBytes(StandardCharsets.UTF_8)));
    } catch (IOException unwritable) {
      // The next run derives it again.
    }
  }

  private static String seal(String text) {
    CRC32 check = new CRC32();
    check.update(text.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(check.getValue());
  }
}
