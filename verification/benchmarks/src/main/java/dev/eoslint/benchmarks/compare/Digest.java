package dev.eoslint.benchmarks.compare;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;

/** A checksum of texts and of the content of files. */
final class Digest {
  private final MessageDigest sum;

  Digest() {
    try {
      sum = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  Digest text(String text) {
    sum.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
    return this;
  }

  /** Adds a file, a folder without its history, or the fact that nothing can be read there. */
  Digest content(Path path) throws IOException {
    if (Files.isReadable(path) && Files.isDirectory(path)) {
      try (Stream<Path> entries = Files.list(path)) {
        for (Path entry : entries.filter(each -> !each.endsWith(".git")).sorted().toList()) {
          addEntry(entry);
        }
      }
      return text("/folder");
    }
    if (Files.isReadable(path) && Files.isRegularFile(path)) {
      try (InputStream in = new DigestInputStream(Files.newInputStream(path), sum)) {
        return text("/file " + in.transferTo(OutputStream.nullOutputStream()));
      }
    }
    return text("/nothing");
  }

  private void addEntry(Path entry) throws IOException {
    String name = String.valueOf(entry.getFileName());
    text(name);
    if (Files.isSymbolicLink(entry)) {
      text(Files.readSymbolicLink(entry).toString());
      if (!Files.isRegularFile(entry)) {
        return;
      }
    }
    // eoslint does not trust a class that is older than its Kotlin source.
    if (name.endsWith(".kt") || name.endsWith(".class")) {
      text(Files.getLastModifiedTime(entry).toString());
    }
    content(entry);
  }

  String hex() {
    return HexFormat.of().formatHex(sum.digest());
  }
}
