package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.library.kotlin.Desugaring;
import dev.eoslint.analyzer.library.kotlin.Translation;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jetbrains.java.decompiler.api.Decompiler;
import org.jetbrains.java.decompiler.main.decompiler.ConsoleFileSaver;
import org.jetbrains.java.decompiler.main.extern.IContextSource;
import org.jetbrains.java.decompiler.main.extern.IFernflowerLogger;
import org.jetbrains.java.decompiler.main.extern.IFernflowerPreferences;
import org.jetbrains.java.decompiler.main.extern.IResultSaver;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** Turns the class files of one top-level class into Java, with Vineflower. */
public final class Decompilation {

  /** The decompiler's time grows faster than a method, and can be bounded only by size. */
  private static final int MAX_BYTES = 128 << 10;

  /**
   * The compiler copies a finally block for each exit, so nesting doubles their number with each
   * level, and the decompiler can take minutes to fold them again.
   */
  private static final int MAX_FINALLY_BLOCKS = 24;

  /** Most of compiled Kotlin is metadata and state machines, which the decompiler does not get. */
  private static final int MAX_KOTLIN_BYTES = 8 * MAX_BYTES;

  /** The body of such a method is left empty, which would pass for code without an effect. */
  private static final String FAILED = "$VF: Couldn't be decompiled";

  private static final Pattern METHOD_OR_FAILURE =
      Pattern.compile(
          "(?m)^ *+(?:public|protected|private) [^=(\\n]*?([\\w$]++)\\(|" + Pattern.quote(FAILED));

  /** What the decompiler writes for a type that it cannot name. */
  private static final Pattern NO_TYPE =
      Pattern.compile("<(unrepresentable|undefinedtype|unknown)>");

  private Decompilation() {}

  /**
   * Returns the source, or an empty text if it cannot be had, so that the class stays unknown.
   *
   * @param files the class and its nested classes, by their paths
   * @param context gives the class files of the types that it refers to; without those, loops over
   *     collections and calls with varargs do not come out as they were written
   */
  static String ofJava(Map<String, byte[]> files, Function<String, Optional<byte[]>> context) {
    if (sizeOf(files) > MAX_BYTES
        || files.values().stream().anyMatch(Decompilation::hasTooManyFinallyBlocks)) {
      return "";
    }
    String source = run(files, context, /* byLines= */ false).source;
    return source.contains(FAILED) ? "" : source;
  }

  /** Like {@link #ofJava}, for Kotlin. A function that cannot be read costs only its own body. */
  public static Translation ofKotlin(
      Map<String, byte[]> files, Function<String, Optional<byte[]>> context) {
    Map<String, Integer> failures = new HashMap<>();
    for (int attempt = 0;
        attempt <= Desugaring.MOST_FAILURES && sizeOf(files) <= MAX_KOTLIN_BYTES;
        attempt++) {
      Desugaring desugaring = new Desugaring(files, context);
      Map<String, byte[]> rewritten = desugaring.classFiles(failures);
      if (sizeOf(rewritten) > 2 * MAX_BYTES) {
        break;
      }
      Input output = run(rewritten, context, /* byLines= */ true);
      if (!output.source.contains(FAILED)) {
        return desugaring.finish(NO_TYPE.matcher(output.source).replaceAll("Object"), output.lines);
      }

      failedMethods(output.source).forEach(method -> failures.merge(method, 1, Integer::sum));
    }
    return Translation.NONE;
  }

  private static Set<String> failedMethods(String source) {
    Set<String> failed = new HashSet<>();
    String method = "";
    for (MatchResult found : METHOD_OR_FAILURE.matcher(source).results().toList()) {
      if (found.group(1) == null) {
        failed.add(method);
      } else {
        method = found.group(1);
      }
    }
    return failed;
  }

  private static boolean hasTooManyFinallyBlocks(byte[] classFile) {
    ClassNode type = new ClassNode();
    new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return type.methods.stream()
        .anyMatch(method ->
            method.tryCatchBlocks.stream()
                    .filter(block -> block.type == null)
                    .map(block -> block.handler)
                    .distinct()
                    .count()
                > MAX_FINALLY_BLOCKS);
  }

  /** Returns what a class counts toward a budget. One generated giant does not use it up alone. */
  static long costOf(Map<String, byte[]> files) {
    return Math.min(sizeOf(files), MAX_BYTES);
  }

  private static long sizeOf(Map<String, byte[]> files) {
    return files.values().stream().mapToLong(bytes -> bytes.length).sum();
  }

  /**
   * With {@code byLines}, statements are not wrapped, and the output tells where each line number
   * went.
   */
  private static Input run(
      Map<String, byte[]> files, Function<String, Optional<byte[]>> context, boolean byLines) {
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
        .option(IFernflowerPreferences.BYTECODE_SOURCE_MAPPING, byLines ? "1" : "0")
        .option(IFernflowerPreferences.PREFERRED_LINE_LENGTH, byLines ? "100000" : "160")
        .build()
        .decompile();
    return input;
  }

  private static final class Input implements IContextSource, IContextSource.IOutputSink {
    private final Map<String, byte[]> files;
    private String source = "";
    private int[] lines = {};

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
        String name, String file, @Nullable String content, int @Nullable [] mapping) {
      // A class with a dollar sign in its name can come out on its own, beside the one that is
      // meant.
      if (content != null && (source.isEmpty() || !name.contains("$"))) {
        source = content;
        lines = mapping == null ? lines : mapping;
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

  private record Context(Function<String, Optional<byte[]>> files) implements IContextSource {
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
    public @Nullable InputStream getInputStream(String name) {
      Optional<byte[]> bytes = files.apply(name);
      return bytes.isPresent()
          ? new ByteArrayInputStream(bytes.get())
          : ClassLoader.getPlatformClassLoader().getResourceAsStream(name);
    }
  }
}
