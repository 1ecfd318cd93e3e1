package dev.eoslint.analyzer.library;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.java.decompiler.api.Decompiler;
import org.jetbrains.java.decompiler.main.decompiler.ConsoleFileSaver;
import org.jetbrains.java.decompiler.main.extern.IContextSource;
import org.jetbrains.java.decompiler.main.extern.IFernflowerLogger;
import org.jetbrains.java.decompiler.main.extern.IFernflowerPreferences;
import org.jetbrains.java.decompiler.main.extern.IResultSaver;
import org.jspecify.annotations.Nullable;

/** Turns the class files of one top-level class into Java, with Vineflower. */
final class Decompilation {
  /** The decompiler's time grows faster than a method, and can be bounded only by size. */
  private static final int MAX_BYTES = 128 << 10;

  /** The body of such a method is left empty, which would pass for code without an effect. */
  private static final String FAILED = "$VF: Couldn't be decompiled";

  private Decompilation() {}

  /**
   * Returns the source, or an empty text if it cannot be had, so that the class stays unknown.
   *
   * @param context the jars with the types that it refers to; without those, loops over collections
   *     and calls with varargs do not come out as they were written
   */
  static String of(Archive jar, List<String> entries, List<Archive> context) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (String entry : entries) {
      jar.read(entry).ifPresent(bytes -> files.put(entry, bytes));
    }
    if (files.values().stream().mapToLong(bytes -> bytes.length).sum() > MAX_BYTES) {
      return "";
    }
    Input input = new Input(files);
    Decompiler.builder()
        .inputs(input)
        .libraries(new Context(context))
        .output(new ConsoleFileSaver(null))
        .logger(IFernflowerLogger.NO_OP)
        .option(IFernflowerPreferences.THREADS, "1")
        .option(IFernflowerPreferences.INCLUDE_JAVA_RUNTIME, "0")
        .option(IFernflowerPreferences.NEW_LINE_SEPARATOR, "1")
        .option(IFernflowerPreferences.INDENT_STRING, "  ")
        .option(IFernflowerPreferences.DUMP_BYTECODE_ON_ERROR, "0")
        .build()
        .decompile();
    return input.source.indexOf(FAILED) >= 0 ? "" : input.source.toString();
  }

  private static final class Input implements IContextSource, IContextSource.IOutputSink {
    private final Map<String, byte[]> files;
    private final StringBuilder source = new StringBuilder();

    Input(Map<String, byte[]> files) {
      this.files = files;
    }

    @Override
    public String getName() {
      return "class";
    }

    @Override
    public Entries getEntries() {
      return new Entries(
          files.keySet().stream()
              .map(name -> Entry.atBase(name.substring(0, name.length() - CLASS_SUFFIX.length())))
              .toList(),
          List.of(),
          List.of());
    }

    @Override
    public @Nullable InputStream getInputStream(String name) {
      return Optional.ofNullable(files.get(name)).map(ByteArrayInputStream::new).orElse(null);
    }

    @Override
    public IOutputSink createOutputSink(IResultSaver saver) {
      return this;
    }

    @Override
    public void acceptClass(
        String name, String file, @Nullable String content, int @Nullable [] lines) {
      // A class with a dollar sign in its name comes out on its own, after the one that is meant.
      if (content != null && source.isEmpty()) {
        source.append(content);
      }
    }

    @Override
    public void begin() {}

    @Override
    public void acceptDirectory(String directory) {}

    @Override
    public void acceptOther(String path) {}

    @Override
    public void close() {}
  }

  private record Context(List<Archive> jars) implements IContextSource {
    @Override
    public String getName() {
      return "context";
    }

    @Override
    public Entries getEntries() {
      return Entries.EMPTY;
    }

    @Override
    public boolean isLazy() {
      return true;
    }

    @Override
    public @Nullable InputStream getInputStream(String name) throws IOException {
      for (Archive jar : jars) {
        Optional<byte[]> bytes = jar.read(name);
        if (bytes.isPresent()) {
          return new ByteArrayInputStream(bytes.get());
        }
      }
      return ClassLoader.getPlatformClassLoader().getResourceAsStream(name);
    }
  }
}
