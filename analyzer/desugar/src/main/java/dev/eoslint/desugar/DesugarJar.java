package dev.eoslint.desugar;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Rewrites a jar in place with {@link ClassRewriter}. The same jar always gives the same bytes. */
public final class DesugarJar {
  private DesugarJar() {}

  /** Rewrites the lambdas of the jar whose path is the first argument. */
  public static void main(String[] arguments) throws IOException {
    Path jar = Path.of(arguments[0]);
    Map<String, byte[]> entries = new LinkedHashMap<>();
    LocalDateTime time;
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      time = zip.entries().nextElement().getTimeLocal();
      for (ZipEntry entry : Collections.list(zip.entries())) {
        entries.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
      }
    }
    Map<String, byte[]> changed = ClassRewriter.of(entries);
    // Maven keeps a jar whose classes are unchanged. Touching it would recompile all later modules.
    if (!changed.isEmpty()) {
      entries.putAll(changed);
      replace(jar, entries, time);
    }
  }

  private static void replace(Path jar, Map<String, byte[]> entries, LocalDateTime time)
      throws IOException {
    Path draft = Path.of(jar + ".draft");
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
      out.setLevel(Deflater.BEST_COMPRESSION);
      for (Map.Entry<String, byte[]> file : entries.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(time);
        out.putNextEntry(entry);
        out.write(file.getValue());
      }
    }
    Files.move(draft, jar, StandardCopyOption.REPLACE_EXISTING);
  }
}
