package dev.eoslint.maven;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.codehaus.plexus.util.Scanner;
import org.jspecify.annotations.Nullable;
import org.sonatype.plexus.build.incremental.DefaultBuildContext;
import org.sonatype.plexus.build.incremental.EmptyScanner;
import org.sonatype.plexus.build.incremental.ThreadBuildContext;

/** A build context that keeps markers and values from one build to the next, as m2e's does. */
final class FakeIde extends ThreadBuildContext {

  private final List<Marker> markers = new ArrayList<>();
  private final Map<String, Object> values = new HashMap<>();
  private boolean incremental;
  private List<String> changed = List.of();
  private List<String> deleted = List.of();

  List<Marker> markers() {
    return List.copyOf(markers);
  }

  /** Makes the next build incremental. The paths are relative to the module. */
  void save(List<String> changedFiles, List<String> deletedFiles) {
    incremental = true;
    changed = changedFiles;
    deleted = deletedFiles;
  }

  /** Keeps the markers, and forgets the values. */
  void restart() {
    incremental = false;
    values.clear();
  }

  @Override
  public boolean isIncremental() {
    return incremental;
  }

  @Override
  public Scanner newScanner(File folder) {
    return scanner(folder, changed);
  }

  @Override
  public Scanner newScanner(File folder, boolean ignoreDelta) {
    return ignoreDelta ? new DefaultBuildContext().newScanner(folder) : newScanner(folder);
  }

  @Override
  public Scanner newDeleteScanner(File folder) {
    return scanner(folder, deleted);
  }

  @Override
  public void setValue(String key, Object value) {
    values.put(key, value);
  }

  @Override
  public @Nullable Object getValue(String key) {
    return values.get(key);
  }

  @Override
  public void addMessage(
      File file, int line, int column, String message, int severity, @Nullable Throwable cause) {
    markers.add(new Marker(file.toPath(), line, severity, message));
  }

  @Override
  public void removeMessages(File file) {
    markers.removeIf(marker -> marker.file().equals(file.toPath()));
  }

  private static Scanner scanner(File folder, List<String> files) {
    return new EmptyScanner(folder) {
      @Override
      public String[] getIncludedFiles() {
        return files.toArray(String[]::new);
      }
    };
  }

  record Marker(Path file, int line, int severity, String message) {}
}
