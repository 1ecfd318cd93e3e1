package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.index.WordFilter;
import dev.eoslint.analyzer.source.index.WordMatcher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Reads found files once and tells which of them can matter, and the words of Java files. */
record TriggerScan(TriggerWords triggerWords, Notices notices) {

  static final int MAX_JAVA_SIZE = 4 << 20;
  private static final int MAX_SCRIPT_SIZE = 1 << 20;

  /** How many bytes to search for a NUL, which shows that a file is not text. */
  private static final int BINARY_PROBE = 1024;

  private static final int CHUNK = 1 << 20;

  /** How much of a file that is too large to be analysed is searched: what is larger is data. */
  private static final long LARGEST_SEARCHED = 64L << 20;

  /** Returns the files that are text, not too large and can be read, in the same order. */
  List<Revision> read(List<FoundFile> files) {
    List<Revision> read = new ArrayList<>(files.size());
    Workers.map(files, FileBuffer.FILES_PER_THREAD, FileBuffer::new, this::read)
        .forEach(file -> file.ifPresent(read::add));
    return read;
  }

  private Optional<Revision> read(FoundFile found, FileBuffer buffer) {
    try {
      if (found.size() > maxSize(found.kind())) {
        return rejectLarge(found);
      }
      FileBytes searched = found.searchable(buffer);
      if (isBinary(searched, found.kind())) {
        return found.kind() == FileKind.OTHER_TEXT
            ? Optional.empty()
            : rejectBinary(found, searched);
      }
      boolean largeSql = found.kind() == FileKind.SQL && found.size() > MAX_SCRIPT_SIZE;
      boolean matters =
          largeSql
              ? definesKafkaTable(found)
              : hasTrigger(searched, found)
                  && hasTrigger(Comments.blankedExceptDirectives(searched, found), found);
      SourceFile file = sourceFile(found, matters);
      boolean askedForWords = found.kind() == FileKind.JAVA;
      return Optional.of(
          new Revision(
              file,
              found,
              checksum(searched),
              askedForWords ? WordFilter.ofCapitalised(searched) : WordFilter.EMPTY));
    } catch (IOException unreadable) {
      if (found.kind() == FileKind.OTHER_TEXT) {
        notices.note(found.path().toString(), Notices.FILE_UNREADABLE);
      } else {
        notices.incomplete(found.path().toString(), Notices.FILE_UNREADABLE);
      }
      return Optional.empty();
    }
  }

  private boolean hasTrigger(FileBytes content, FoundFile found) {
    return triggerWords.matcher(found.kind()).matches(content.bytes(), content.length());
  }

  /** Two different 32-bit checks, both of which processors compute in hardware. */
  private static long checksum(FileBytes content) {
    long both = 0;
    for (Checksum check : List.of(new CRC32(), new CRC32C())) {
      check.update(content.bytes(), 0, content.length());
      both = (both << Integer.SIZE) | check.getValue();
    }
    return both;
  }

  private static int maxSize(FileKind kind) {
    return switch (kind) {
      case JAVA -> MAX_JAVA_SIZE;
      case SHELL, LUA -> MAX_SCRIPT_SIZE;
      default -> SourceTree.MAXIMAL_SIZE;
    };
  }

  /**
   * Java, properties and SQL allow NUL in comments and values, so only their first bytes are
   * telling.
   */
  private static boolean isBinary(FileBytes content, FileKind kind) {
    boolean allowsNul =
        kind == FileKind.JAVA || kind == FileKind.PROPERTIES || kind == FileKind.SQL;
    return content.hasNulWithin(allowsNul ? SourceText.SIGNATURE_LENGTH : BINARY_PROBE);
  }

  /** Trigger words count even with NULs between their letters. */
  private Optional<Revision> rejectBinary(FoundFile found, FileBytes content) {
    byte[] withoutNuls =
        Encoding.DEFAULT.decode(content).replace("\0", "").getBytes(StandardCharsets.UTF_8);
    boolean matters = hasTrigger(FileBytes.of(withoutNuls), found);
    notices.notText(found.path().toString(), matters);
    return leftToItsReader(found, matters);
  }

  /** Keeps an SQL file for the reader of schemas to name, since it may define any table. */
  private Optional<Revision> rejectLarge(FoundFile found) throws IOException {
    boolean matters =
        found.kind() == FileKind.SQL ? definesKafkaTable(found) : largeFileMatters(found);
    Optional<Revision> kept =
        found.kind() == FileKind.SQL
            ? Optional.of(unread(found, matters))
            : leftToItsReader(found, matters);
    if (matters && kept.isEmpty()) {
      notices.incomplete(found.path().toString(), Notices.tooLarge(maxSize(found.kind())));
    }
    return kept;
  }

  /**
   * A configuration file stays in the tree for its reader to refuse: without it, its settings would
   * be reported as missing.
   */
  private static Optional<Revision> leftToItsReader(FoundFile found, boolean matters) {
    return switch (found.kind()) {
      case YAML, PROPERTIES, HOCON, DOTENV -> Optional.of(unread(found, matters));
      default -> Optional.empty();
    };
  }

  private static Revision unread(FoundFile found, boolean matters) {
    return new Revision(
        sourceFile(found, matters), found, found.content().hashCode(), WordFilter.EMPTY);
  }

  private static SourceFile sourceFile(FoundFile found, boolean matters) {
    return new SourceFile(
        found.path().toString(), found.location(), found.kind(), found.test(), matters);
  }

  /** Any other large SQL file has nothing to do with Kafka, whatever words its data holds. */
  private static boolean definesKafkaTable(FoundFile found) throws IOException {
    try (InputStream stream = found.open()) {
      String start = new String(stream.readNBytes(MAX_SCRIPT_SIZE), StandardCharsets.ISO_8859_1);
      return Pattern.compile("'connector'\\s*+=\\s*+'(?:upsert-)?kafka'").matcher(start).find();
    }
  }

  private boolean largeFileMatters(FoundFile found) throws IOException {
    WordMatcher matcher = triggerWords.matcher(found.kind());
    int overlap = Math.max(matcher.longest() - 1, 0);
    byte[] chunk = new byte[CHUNK + overlap];
    try (InputStream stream = found.open()) {
      int kept = 0;
      for (long searched = 0; searched < LARGEST_SEARCHED; searched += CHUNK) {
        int count = stream.readNBytes(chunk, kept, CHUNK);
        int length = kept + count;
        boolean binary = searched == 0 && isBinary(new FileBytes(chunk, length), found.kind());
        if (count == 0 || binary) {
          return false;
        }
        if (matcher.matches(chunk, length)) {
          return true;
        }
        kept = Math.min(overlap, length);
        System.arraycopy(chunk, length - kept, chunk, 0, kept);
      }
    }
    return false;
  }
}
