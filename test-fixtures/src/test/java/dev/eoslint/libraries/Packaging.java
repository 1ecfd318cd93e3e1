package dev.eoslint.libraries;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Builds a library as Maven would. */
final class Packaging {
  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  private Packaging() {}

  /** The sources do not compile. */
  static final class CompilationFailure extends IOException {
    private static final long serialVersionUID = 1L;

    CompilationFailure(String diagnostics) {
      super(diagnostics);
    }
  }

  /**
   * Writes {@code jar} from Java files and resources by their paths in it.
   *
   * @param withSources whether a sources jar goes beside it
   */
  static Path jar(Path jar, Map<String, String> files, boolean withSources) throws IOException {
    Path work = Files.createTempDirectory(Files.createDirectories(jar.getParent()), "build");
    Map<String, byte[]> sources = new TreeMap<>();
    Map<String, byte[]> entries = new TreeMap<>();
    files.forEach((name, text) ->
        (name.endsWith(".java") ? sources : entries)
            .put(name, text.getBytes(StandardCharsets.UTF_8)));
    for (Map.Entry<String, byte[]> source : sources.entrySet()) {
      Path file = work.resolve(source.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, source.getValue());
    }
    if (!sources.isEmpty()) {
      compile(sources.keySet().stream().map(work::resolve).toList(), work);
    }
    try (Stream<Path> built = Files.walk(work)) {
      for (Path file : built.filter(each -> each.toString().endsWith(".class")).toList()) {
        String name = work.relativize(file).toString().replace(File.separatorChar, '/');
        entries.put(name, Files.readAllBytes(file));
      }
    }
    if (withSources) {
      zip(Path.of(jar.toString().replaceFirst("\\.jar$", "-sources.jar")), sources);
    }
    return zip(jar, entries);
  }

  private static void compile(List<Path> sources, Path output) throws IOException {
    String classPath =
        RealJars.all().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    StringWriter diagnostics = new StringWriter();
    try (StandardJavaFileManager files =
        COMPILER.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
      List<String> options =
          List.of("-g", "-parameters", "-proc:none", "-d", output.toString(), "-cp", classPath);
      if (!COMPILER
          .getTask(
              diagnostics, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
          .call()) {
        throw new CompilationFailure(diagnostics.toString());
      }
    }
  }

  static Path zip(Path file, Map<String, byte[]> entries) throws IOException {
    try (OutputStream out = Files.newOutputStream(file);
        ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
      }
    }
    return file;
  }
}
