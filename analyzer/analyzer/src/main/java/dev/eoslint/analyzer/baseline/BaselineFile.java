package dev.eoslint.analyzer.baseline;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.BaselineName;
import dev.eoslint.analyzer.source.Encoding;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The stored baseline, in JSON Lines: a header with the version, then one sorted line per finding,
 * so that Git can merge it. Every release must read all earlier versions; {@code
 * docs/reference/baseline.md} specifies them.
 */
public final class BaselineFile {

  /** The name of the file in the root. */
  public static final String NAME = BaselineName.USUAL;

  private static final int VERSION = 1;
  private static final String UP = "../";

  /** Marks the path from the root to a file that the invocation has attached. */
  private static final String OUTSIDE = "outside:";

  private static final String VERSION_FIELD = "eoslintBaseline";
  private static final String HEADER = "{\"" + VERSION_FIELD + "\": " + VERSION + "}";
  private static final List<String> FIELDS = List.of("file", "rule", "symbol", "checksum");

  /** An object, since earlier releases skip those but refuse a further scalar. */
  private static final String EXTENT = "accepts";

  private static final String CALLERS = "callers";
  private static final String CHECKS = "checks";
  private static final String VALUE = "value";
  private static final String MARKS = "marks";
  private static final String TARGETS = "targets";

  private static final Pattern MERGE_MARKER = Pattern.compile("<{7}|={7}|>{7}|\\|{7}");
  private static final Pattern VERSION_NUMBER = Pattern.compile("[1-9]\\d{0,8}");
  private static final Pattern COUNT = Pattern.compile("\\d{1,9}");
  private static final String RESTORE =
      " Restore the file, or delete it and create a new baseline.";

  private final Path path;
  private final String folder;

  /**
   * Refers to the baseline in a folder of the root. The paths in the file are relative to that
   * folder, and those of the keys that it gives and takes to the root.
   */
  public BaselineFile(Path root, Path folder) {
    this.path = BaselineName.in(folder);
    this.folder = TreePath.of(root, folder).toString();
  }

  /** Returns whether a file of this path would be a baseline. */
  public static boolean isNamed(String file) {
    return FileKind.withLowerCaseExtension(Folders.name(file)).equals(NAME);
  }

  /** Returns the path of the file from the root. */
  public String pathInRoot() {
    return Folders.child(folder, FileNames.name(path));
  }

  /** Returns the absolute path of the file. */
  public Path path() {
    return path;
  }

  /** Returns the entries by line number; none if there is no file. */
  public Map<Integer, FindingKey> read() throws BaselineException {
    if (!Disk.exists(path)) {
      return Map.of();
    }
    SourceText text = text();
    List<Integer> lines =
        IntStream.rangeClosed(1, text.lineCount())
            .filter(line -> !text.line(line).isBlank())
            .boxed()
            .toList();
    if (lines.isEmpty()) {
      throw error(1, "The baseline is empty." + RESTORE);
    }
    requireKnownVersion(scalars(fields(text, lines.get(0))), lines.get(0));
    Map<Integer, FindingKey> entries = new LinkedHashMap<>();
    for (int line : lines.subList(1, lines.size())) {
      entries.put(line, entry(fields(text, line), line));
    }
    return Collections.unmodifiableMap(entries);
  }

  /**
   * Replaces the file atomically and keeps its line endings, unless it has these entries already.
   */
  public void write(List<FindingKey> entries) throws BaselineException {
    List<FindingKey> sorted = entries.stream().sorted().toList();
    String before = Disk.isRegularFile(path) ? text().content() : "";
    if (holds(sorted)) {
      return;
    }
    String lineEnd = before.contains("\r\n") ? "\r\n" : "\n";
    byte[] content =
        sorted.stream()
            .map(this::line)
            .collect(Collectors.joining("", HEADER + "\n", ""))
            .replace("\n", lineEnd)
            .getBytes(StandardCharsets.UTF_8);
    requireSizeWithinLimit(content.length);
    try {
      if (!before.isEmpty()) {
        FileBytes old = FileBytes.of(Disk.readAllBytes(path));
        Encoding.of(old, FileKind.JSON).requireRoundTrip(old);
      }
      AtomicFiles.write(path, out -> out.write(content));
    } catch (IOException failure) {
      throw error("The baseline cannot be written: " + AtomicFiles.reason(failure) + ".");
    }
  }

  /** A service's baseline also accepts its findings in a library or manifest beside it. */
  private String fromFolder(String file) {
    if (Folders.isOutside(file)) {
      return OUTSIDE + file;
    }
    StringBuilder up = new StringBuilder();
    String common = folder;
    while (!common.isEmpty() && !file.startsWith(common + "/")) {
      up.append(UP);
      common = Folders.parent(common);
    }
    return up + Folders.inside(common, file);
  }

  private boolean holds(List<FindingKey> entries) {
    try {
      return Disk.exists(path) && List.copyOf(read().values()).equals(entries);
    } catch (BaselineException damaged) {
      return false;
    }
  }

  private String line(FindingKey key) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("file", fromFolder(key.file()));
    fields.put("rule", key.rule());
    fields.put("symbol", key.symbol());
    fields.put("checksum", key.checksum());
    key.extent().ifPresent(extent -> fields.put(EXTENT, fieldsOf(extent)));
    return JsonLine.write(fields) + "\n";
  }

  private Map<String, Object> fieldsOf(Extent extent) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("severity", extent.severity().word());
    if (extent.strict() != extent.severity()) {
      fields.put("strict", extent.strict().word());
    }
    if (!extent.kind().isEmpty()) {
      fields.put("kind", extent.kind());
    }
    extent.safeCalls().ifPresent(count -> fields.put("safeCalls", count));
    if (!extent.callers().isEmpty()) {
      fields.put(
          CALLERS,
          extent.callers().stream().map(it -> fromFolder(it.file()) + "#" + it.symbol()).toList());
    }
    extent.review().ifPresent(review -> fields.put(CHECKS, String.join(" ", review.checks())));
    extent.review().ifPresent(review -> fields.put(VALUE, review.value()));
    fields.put(MARKS, String.join(" ", extent.calls().marks()));
    fields.put(TARGETS, String.join(" ", extent.calls().targets()));
    fields.remove(MARKS, "");
    fields.remove(TARGETS, "");
    return fields;
  }

  private SourceText text() throws BaselineException {
    if (!Disk.isRegularFile(path)) {
      throw error("The baseline is not a regular file.");
    }
    try {
      requireSizeWithinLimit(Disk.size(path));
      return SourceText.read(path);
    } catch (IOException failure) {
      throw error("The baseline cannot be read: " + AtomicFiles.reason(failure) + ".");
    }
  }

  private void requireSizeWithinLimit(long bytes) throws BaselineException {
    if (bytes > SourceTree.MAXIMAL_SIZE) {
      throw error("The baseline exceeds the limit of " + (SourceTree.MAXIMAL_SIZE >> 20) + " MiB.");
    }
  }

  private Map<String, JsonElement> fields(SourceText text, int line) throws BaselineException {
    if (MERGE_MARKER.matcher(text.line(line)).lookingAt()) {
      throw error(
          line,
          "The baseline has a merge conflict. Delete the marker lines, then prune the baseline.");
    }
    return JsonLine.read(text.line(line))
        .orElseThrow(
            () -> error(line, "Each line of the baseline must be one JSON object." + RESTORE));
  }

  /** Skips objects and arrays, so that a newer header still shows its version. */
  private static Map<String, String> scalars(Map<String, JsonElement> fields) {
    return fields.entrySet().stream()
        .filter(field -> field.getValue().isJsonPrimitive())
        .collect(Collectors.toMap(Map.Entry::getKey, field -> field.getValue().getAsString()));
  }

  private void requireKnownVersion(Map<String, String> header, int line) throws BaselineException {
    String version = header.getOrDefault(VERSION_FIELD, "");
    if (!VERSION_NUMBER.matcher(version).matches()) {
      throw error(line, "The baseline must start with " + HEADER + "." + RESTORE);
    }
    if (Integer.parseInt(version) > VERSION) {
      throw error(
          line,
          "The baseline has version %s, but this release reads up to version %s. Upgrade eoslint."
              .formatted(version, VERSION));
    }
  }

  private FindingKey entry(Map<String, JsonElement> fields, int line) throws BaselineException {
    Map<String, String> scalars = scalars(fields);
    if (!scalars.keySet().equals(Set.copyOf(FIELDS))) {
      throw error(
          line,
          "A baseline entry needs exactly these fields: "
              + String.join(", ", FIELDS)
              + "."
              + RESTORE);
    }
    List<String> values = FIELDS.stream().map(scalars::get).toList();
    Optional<Extent> extent =
        fields.get(EXTENT) instanceof JsonObject accepted
            ? Optional.of(extent(accepted, line))
            : Optional.empty();
    return new FindingKey(
        fromRoot(values.get(0), line), values.get(1), values.get(2), values.get(3), extent);
  }

  private String fromRoot(String stored, int line) throws BaselineException {
    String base = folder;
    String file = stored;
    if (file.startsWith(OUTSIDE) && Folders.isOutside(file.substring(OUTSIDE.length()))) {
      return file.substring(OUTSIDE.length());
    }
    while (!base.isEmpty() && file.startsWith(UP)) {
      base = Folders.parent(base);
      file = file.substring(UP.length());
    }
    if (Stream.of(file.split("/", -1)).anyMatch(name -> name.isEmpty() || name.equals(".."))) {
      throw error(line, "The file of a baseline entry must be a relative path inside the project.");
    }
    return Folders.child(base, file);
  }

  private Extent extent(JsonObject accepted, int line) throws BaselineException {
    Map<String, String> fields = scalars(accepted.asMap());
    String severity = fields.getOrDefault("severity", "");
    return new Extent(
        severity(severity, line),
        severity(fields.getOrDefault("strict", severity), line),
        fields.getOrDefault("kind", ""),
        fields.containsKey("safeCalls")
            ? OptionalInt.of(count(fields.getOrDefault("safeCalls", ""), line))
            : OptionalInt.empty(),
        accepted.has(CALLERS) ? callers(accepted.get(CALLERS), line) : List.of(),
        review(fields, line),
        new Calls(words(fields, MARKS), words(fields, TARGETS)));
  }

  private static List<String> words(Map<String, String> fields, String name) {
    return Stream.of(fields.getOrDefault(name, "").split(" ")).filter(it -> !it.isEmpty()).toList();
  }

  private Optional<Review> review(Map<String, String> fields, int line) throws BaselineException {
    String checks = fields.getOrDefault(CHECKS, "");
    String value = fields.getOrDefault(VALUE, "");
    if (checks.isBlank() != value.isBlank()) {
      throw error(
          line, "A baseline entry must have both checks and a value, or neither." + RESTORE);
    }
    return checks.isBlank()
        ? Optional.empty()
        : Optional.of(new Review(List.of(checks.split(" ")), value));
  }

  private List<CallerKey> callers(JsonElement stored, int line) throws BaselineException {
    String wanted = "The callers of a baseline entry must be a list of \"FILE#SYMBOL\"." + RESTORE;
    if (!(stored instanceof JsonArray list)) {
      throw error(line, wanted);
    }
    List<CallerKey> callers = new ArrayList<>();
    for (JsonElement caller : list) {
      String text = caller.isJsonPrimitive() ? caller.getAsString() : "";
      int split = text.lastIndexOf('#');
      if (split < 0) {
        throw error(line, wanted);
      }
      callers.add(
          new CallerKey(fromRoot(text.substring(0, split), line), text.substring(split + 1)));
    }
    return callers;
  }

  private int count(String digits, int line) throws BaselineException {
    if (!COUNT.matcher(digits).matches()) {
      throw error(line, "The safeCalls of a baseline entry must be a whole number." + RESTORE);
    }
    return Integer.parseInt(digits);
  }

  private Severity severity(String word, int line) throws BaselineException {
    return Severity.of(word)
        .orElseThrow(() ->
            error(
                line,
                "The severity of a baseline entry must be info, warning or error." + RESTORE));
  }

  private BaselineException error(int line, String message) {
    return new BaselineException(FileNames.toString(path), pathInRoot(), line, message);
  }

  private BaselineException error(String message) {
    return new BaselineException(FileNames.toString(path), pathInRoot(), message);
  }
}
