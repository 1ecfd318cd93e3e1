package dev.eoslint.benchmarks.company;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.eoslint.benchmarks.speed.Copies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A scratch copy of a tree, to which services can be added and from which they can be removed. It
 * reads only text, and uses nothing of eoslint.
 */
record Monorepo(Path root) {

  private static final Set<String> BUILD_FILES =
      Set.of("pom.xml", "build.gradle", "build.gradle.kts");
  private static final Pattern STARTS = Pattern.compile("@SpringBootApplication|void main\\(");
  private static final Pattern CONSUMES_OR_CONFIGURES =
      Pattern.compile(
          STARTS + "|@KafkaListener|\\.poll\\(|@Configuration|TRANSACTIONAL_ID|transactional\\.id");
  private static final Pattern CALLED_BY_SPRING =
      Pattern.compile("@Scheduled|@\\w+Mapping|EventListener|Runner");
  private static final Pattern PACKAGE = Pattern.compile("(?m)(?<=^package )[\\w.]+");
  private static final Pattern IMPORTED_PACKAGE =
      Pattern.compile("(?m)(?<=^import (static )?)[a-z\\d_.]+(?=\\.[A-Z*])");
  private static final Pattern PARENT = Pattern.compile("(?s)<parent>.*?</parent>");
  private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>.*?</dependency>");
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]*)");

  /**
   * Copies a tree into a folder, and divides it into a service and a library if it is one module.
   */
  static Monorepo copyOf(Path tree, Path folder) throws IOException {
    Monorepo copy = new Monorepo(folder.resolve("project"));
    Copies.copyExactly(tree, copy.root);
    if (copy.buildFiles().keySet().stream().allMatch(copy.root::equals)) {
      copy.divide();
    }
    Files.createDirectories(copy.root.resolve(".git"));
    return copy;
  }

  /**
   * Moves the classes that others or Spring call into a library, unless they consume or configure.
   * The rest becomes the service, with a Boot application if a fixture has left that out.
   */
  private void divide() throws IOException {
    Path pom = root.resolve("pom.xml");
    String build = Files.exists(pom) ? read(pom) : "";
    Map<Path, String> code = javaIn(root);
    Set<Path> shared = sharedAmong(code);
    if (shared.isEmpty()) {
      return;
    }
    for (Path file : filesIn(root)) {
      if (BUILD_FILES.contains(nameOf(file))) {
        Files.delete(file);
      } else if (!nameOf(file).equals(".eoslint.yml")) {

        move(
            file,
            root.resolve(shared.contains(file) ? "library" : "service")
                .resolve(root.relativize(file)));
      }
    }
    String text = String.join("", code.values());
    if (text.contains("org.springframework") && !STARTS.matcher(text).find()) {
      Files.writeString(
          Files.createDirectories(root.resolve("service/src/main/java")).resolve("Start.java"),
          "@org.springframework.boot.autoconfigure.SpringBootApplication class Start {}");
    }
    String dependencies = all(DEPENDENCY, build);
    writePom("library", all(PARENT, build), dependencies);
    writePom(
        "service",
        all(PARENT, build),
        dependencies + "<dependency>" + coordinates("library") + "</dependency>");
  }

  /** Returns the files for the library, which must not import any of the service. */
  private static Set<Path> sharedAmong(Map<Path, String> code) {
    Map<Path, String> shared = new HashMap<>(code);
    shared.entrySet().removeIf(each -> !mayBeShared(each.getKey(), each.getValue(), code));
    Predicate<String> importsService =
        text ->
            code.keySet().stream()
                .anyMatch(
                    file -> !shared.containsKey(file) && text.contains("." + classOf(file) + ";"));
    while (shared.values().stream().anyMatch(importsService)) {
      shared.values().removeAll(shared.values().stream().filter(importsService).toList());
    }
    return shared.keySet();
  }

  private static boolean mayBeShared(Path file, String text, Map<Path, String> code) {
    return !CONSUMES_OR_CONFIGURES.matcher(text).find()
        && (CALLED_BY_SPRING.matcher(text).find()
            || code.values().stream()
                .anyMatch(other -> !other.equals(text) && other.contains(classOf(file))));
  }

  private static String classOf(Path file) {
    return nameOf(file).replace(".java", "");
  }

  private void writePom(String module, String parent, String dependencies) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve(module)).resolve("pom.xml"),
        "<project>%s%s<dependencies>%s</dependencies></project>"
            .formatted(parent, coordinates(module), dependencies),
        ISO_8859_1);
  }

  private static String coordinates(String module) {
    return "<groupId>sweep</groupId><artifactId>%s</artifactId><version>1</version>"
        .formatted(module);
  }

  /**
   * Returns the folders of the modules that hold no other, and that no other depends on. A config
   * server is none, since it holds the settings of the services.
   */
  List<String> services() throws IOException {
    Map<Path, String> builds = buildFiles();
    Set<Path> imported = importedAmong(builds.keySet());
    List<String> services = new ArrayList<>();
    builds.forEach((module, build) -> {
      List<Path> others = builds.keySet().stream().filter(it -> !it.equals(module)).toList();
      if (!module.equals(root)
          && !build.contains("spring-cloud-config-server")
          && !imported.contains(module)
          && others.stream()
              .noneMatch(it ->
                  it.startsWith(module) || names(builds.getOrDefault(it, ""), module, build))) {
        services.add(root.relativize(module).toString());
      }
    });
    return services;
  }

  /** Returns the modules with a package that another imports and lacks itself. */
  private Set<Path> importedAmong(Set<Path> modules) throws IOException {
    Map<Path, Set<String>> declared = new HashMap<>();
    Set<String> wanted = new HashSet<>();
    for (Path module : modules) {
      String code = String.join("\n", javaIn(module).values());
      Set<String> own = matches(PACKAGE, code).collect(Collectors.toSet());
      declared.put(module, own);
      matches(IMPORTED_PACKAGE, code).filter(name -> !own.contains(name)).forEach(wanted::add);
    }
    declared.values().removeIf(own -> Collections.disjoint(own, wanted));
    return declared.keySet();
  }

  /** Returns whether a build file names a module as a dependency. */
  private static boolean names(String user, Path module, String itsBuild) {
    String artifact = artifactOf(itsBuild);
    return artifact.isEmpty()
        ? Pattern.compile("project\\(.*:" + Pattern.quote(nameOf(module)) + "['\"]")
            .matcher(user)
            .find()
        : all(
                DEPENDENCY,
                user.replaceAll("(?s)<dependencyManagement>.*?</dependencyManagement>", ""))
            .contains(artifact + "<");
  }

  /** Moves services out of the repository. */
  void remove(List<String> services) throws IOException {
    for (String service : services) {
      move(root.resolve(service), root.resolveSibling("removed").resolve(service));
    }
  }

  /** Moves removed services back. */
  void restore(List<String> services) throws IOException {
    for (String service : services) {
      move(root.resolveSibling("removed").resolve(service), root.resolve(service));
    }
  }

  /** Copies a service without what turns transactions on, and returns the folder of the copy. */
  Path addNeighbor(String service, String name) throws IOException {
    Path neighbor = root.resolve(service).resolveSibling(name);
    Copies.copyExactly(root.resolve(service), neighbor);
    for (Path file : filesIn(neighbor)) {
      if (nameOf(file).equals("pom.xml")) {
        String pom = read(file);
        Files.writeString(
            file, pom.replace(artifactOf(pom) + "<", "<artifactId>" + name + "<"), ISO_8859_1);
      } else if (nameOf(file).matches(".*\\.(java|properties|ya?ml)")) {
        Files.writeString(
            file,
            isJava(file)
                ? Transactions.removeFromJava(read(file))
                : Transactions.removeFromSettings(read(file)),
            ISO_8859_1);
      }
    }
    return neighbor;
  }

  /** Returns the opening tag and the name of a POM's own artifact; nothing for another text. */
  private static String artifactOf(String build) {
    return matches(ARTIFACT, PARENT.matcher(build).replaceFirst("")).findFirst().orElse("");
  }

  private Map<Path, String> buildFiles() throws IOException {
    Map<Path, String> builds = new TreeMap<>();
    for (Path file : filesIn(root)) {
      if (BUILD_FILES.contains(nameOf(file))) {
        builds.put(file.resolveSibling("").normalize(), read(file));
      }
    }
    return builds;
  }

  private static String all(Pattern pattern, String text) {
    return matches(pattern, text).collect(Collectors.joining());
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group);
  }

  private static Map<Path, String> javaIn(Path folder) throws IOException {
    Map<Path, String> code = new TreeMap<>();
    for (Path file : filesIn(folder)) {
      if (isJava(file)) {
        code.put(file, read(file));
      }
    }
    return code;
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .filter(file -> !file.startsWith(folder.resolve(".git")))
          .sorted()
          .toList();
    }
  }

  private static void move(Path from, Path to) throws IOException {
    Files.createDirectories(to.resolveSibling(""));
    Files.move(from, to);
  }

  private static boolean isJava(Path file) {
    return nameOf(file).endsWith(".java");
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, ISO_8859_1);
  }
}
