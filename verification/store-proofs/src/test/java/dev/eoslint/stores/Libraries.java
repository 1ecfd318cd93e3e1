package dev.eoslint.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.springframework.util.FileSystemUtils;

/** The jars that Maven resolves for some projects, and a compiler that uses them. */
final class Libraries {

  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
  private final StandardJavaFileManager files =
      compiler.getStandardFileManager(null, Locale.ROOT, UTF_8);
  private final Map<String, String> jarsByPom = new LinkedHashMap<>();

  /** Resolves all projects in one call of Maven. */
  Libraries(Collection<Project> projects, Path folder) throws IOException, InterruptedException {
    List<String> poms = projects.stream().map(Project::pom).distinct().toList();
    StringBuilder modules = new StringBuilder();
    for (int index = 0; index < poms.size(); index++) {
      Path module = Files.createDirectories(folder.resolve("m" + index));
      Files.writeString(
          module.resolve("pom.xml"),
          poms.get(index)
              .replace(">intake<", ">m" + index + "<")
              .replace("</parent>", "<relativePath/></parent>"));
      modules.append("<module>m").append(index).append("</module>");
    }
    Files.writeString(
        folder.resolve("pom.xml"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId><artifactId>all</artifactId><version>1</version>
          <packaging>pom</packaging>
          <modules>%s</modules>
        </project>
        """
            .formatted(modules));
    Maven.run(folder, "--projects", "!.", "dependency:build-classpath", "-Dmdep.outputFile=jars");
    for (int index = 0; index < poms.size(); index++) {
      jarsByPom.put(poms.get(index), Files.readString(folder.resolve("m" + index + "/jars")));
    }
  }

  /** Returns the class path of one project's jars. */
  String of(Project project) {
    return jarsByPom.get(project.pom());
  }

  /** Returns the class path of all projects' jars. */
  String all() {
    return jarsByPom.values().stream()
        .flatMap(jars -> Stream.of(jars.split(File.pathSeparator, 0)))
        .distinct()
        .collect(joining(File.pathSeparator));
  }

  /** Compiles the Java files under {@code sources} anew, and returns the errors, if any. */
  String compile(Path sources, String classPath, Path classes) throws IOException {
    FileSystemUtils.deleteRecursively(classes);
    Files.createDirectories(classes);
    // Older releases of Spring cannot read newer class files.
    List<String> options =
        List.of(
            "--release=17",
            "-parameters",
            "-proc:none",
            "-cp",
            classPath,
            "-d",
            classes.toString());
    StringWriter errors = new StringWriter();
    try (Stream<Path> all = Files.walk(sources)) {
      var units =
          files.getJavaFileObjectsFromPaths(
              all.filter(file -> file.toString().endsWith(".java")).toList());
      return compiler.getTask(errors, files, null, options, null, units).call()
          ? ""
          : errors.toString();
    }
  }
}
