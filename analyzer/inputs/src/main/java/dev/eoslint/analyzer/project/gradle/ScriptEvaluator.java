package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.project.gradle.GradleDependencies.Kind;
import dev.eoslint.analyzer.source.SourceLayout;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the declarative statements of scripts to the projects of a build. A script is a program,
 * and it is not run: conditions are not evaluated and unknown statements are ignored.
 */
final class ScriptEvaluator {
  private static final Set<String> MAIN_CONFIGURATIONS =
      DataTable.set(ScriptEvaluator.class, "configurations.txt", "main-configurations");
  private static final Pattern QUOTED_CONFIGURATION =
      Pattern.compile("(?:\"(\\w++)\" ?\\(|add\\([\"'](\\w++)[\"'],)(.*)");
  private static final Pattern PROJECT =
      Pattern.compile(
          "(?<!testFixtures\\()\\b(?:project ?\\( ?(?:path ?[:=]"
              + " ?)?[\"']([^\"']++)[\"']|projects\\.([\\w.]++))");
  private static final Pattern PLUGIN =
      Pattern.compile("\\(? ?[\"']([\\w.-]++)[\"'] ?\\)?(?:[ .]?version ?(.+?))?(?:[ .]apply.*)?");
  private static final Pattern DECLARATION =
      Pattern.compile(
          "(?:(?:def|val|var|final|String) )*+([\\w.\\[\\]\"'-]++)(?: ?: ?String)?"
              + " ?(?:\\+?=(?!=)|by extra(?=\\()) ?(.+)");
  private static final Pattern OUTPUT_NAME =
      Pattern.compile(
          "(?:rootProject\\.name|(?:[\\w.]*\\.)?(?:archives?(?:Base)?Name|imageName|to\\.image))(?:\\.set|\\.convention)?");

  private static final Pattern ENCODING =
      Pattern.compile("\\bencoding ?(?:=|\\.set\\(|\\() ?([^()]++)");

  private final GradleBuild build;
  private final Scripts scripts;
  private final IdentityHashMap<Statement, Set<GradleProject>> applied = new IdentityHashMap<>();

  ScriptEvaluator(GradleBuild build, Scripts scripts) {
    this.build = build;
    this.scripts = scripts;
  }

  void applyScript(String path, GradleProject project) {
    scripts.run(path, script -> applyBlock(script, project));
  }

  /** A block configures a project once, which also ends scripts that apply each other. */
  private void applyBlock(Statement block, GradleProject project) {
    if (!block.body().isEmpty()
        && applied.computeIfAbsent(block, key -> new HashSet<>()).add(project)) {
      block.body().forEach(statement -> apply(withPlainName(statement), block.name(), project));
    }
  }

  private static Statement withPlainName(Statement statement) {
    Matcher quoted = QUOTED_CONFIGURATION.matcher(statement.text());
    return quoted.matches()
        ? new Statement(
            quoted.group(quoted.group(1) == null ? 2 : 1) + "(" + quoted.group(3), statement.body())
        : statement;
  }

  private void apply(Statement statement, String block, GradleProject project) {
    switch (statement.name()) {
      case "allprojects",
          "allprojects.each",
          "allprojects.forEach",
          "subprojects",
          "subprojects.each",
          "subprojects.forEach",
          "project",
          "configure" ->
          configureOthers(statement, project);
      case "id" -> plugin(statement, project);
      case "alias" ->
          project
              .evaluate(statement.arguments().split("[ .]apply", 2)[0])
              .forEach(plugin -> addPlugin(plugin, project));
      case "apply" -> applyExternal(Expressions.named(statement.arguments()), project);
      case "classpath" -> libraries(Kind.PLUGIN, statement, project);
      case "mavenBom", "dependency" -> libraries(Kind.MANAGED, statement, project);
      case "force", "resolutionStrategy.force" -> libraries(Kind.FORCED, statement, project);
      case "set", "ext.set", "extra.set" -> set(Expressions.values(statement.arguments()), project);
      // Test suites declare their dependencies with the names of the main configurations.
      case "testing", "testing.suites" -> {}
      default -> applyOther(statement, block, project);
    }
  }

  private void applyOther(Statement statement, String block, GradleProject project) {
    String name = statement.name();
    if (statement.text().contains("JavaCompile") || statement.text().contains("compileJava")) {
      statement
          .flattened()
          .flatMap(inner -> ENCODING.matcher(inner.text()).results())
          .flatMap(match -> Expressions.values(match.group(1)).stream())
          .forEach(project::setEncoding);
    }
    if (MAIN_CONFIGURATIONS.contains(name)) {
      boolean constraint = block.equals("constraints");
      libraries(constraint ? Kind.CONSTRAINT : Kind.DEPENDENCY, statement, project);
      if (!constraint) {
        projectDependencies(statement, project);
      }
    } else if (name.contains("sourceSets")) {
      project.sourceSets().configure("", statement, project::evaluate);
    } else if (statement.text().contains("processResources")
        || statement.text().contains("ProcessResources")) {
      project.sourceSets().processResources(statement, List.of());
    } else if (statement.body().isEmpty()) {
      assignment(statement, block, project);
    } else {
      applyBlock(statement, project);
    }
  }

  private void configureOthers(Statement block, GradleProject project) {
    if (block.body().isEmpty()) {
      return;
    }
    String head = block.text();
    List<GradleProject> named = referenced(head, project);
    boolean all = head.contains("allprojects");
    if (head.contains("{")
        || head.matches("configure ?\\((?!(?:all|sub)projects\\))\\w+(?:\\(\\))?\\)")) {
      // Code selects the projects. An edge too many is harmless, but a wrong version is not.
      List<Statement> dependencies =
          block.flattened().filter(each -> MAIN_CONFIGURATIONS.contains(each.name())).toList();
      Set<GradleProject> targets =
          dependencies.stream()
              .flatMap(each -> referenced(each.text(), project).stream())
              .collect(Collectors.toSet());
      project
          .subprojects()
          .filter(each -> !targets.contains(each))
          .forEach(
              each -> dependencies.forEach(dependency -> projectDependencies(dependency, each)));
    } else if (all || head.contains("subprojects")) {
      Stream.concat(all ? Stream.of(project) : Stream.empty(), project.subprojects())
          .filter(each -> !named.contains(each))
          .forEach(each -> applyBlock(block, each));
    } else {
      // The files of a project that was not found belong to the enclosing one.
      (named.isEmpty() ? List.of(project) : named).forEach(each -> applyBlock(block, each));
    }
  }

  private List<GradleProject> referenced(String text, GradleProject from) {
    return PROJECT
        .matcher(text)
        .results()
        .map(match -> from.expand(match.group(match.group(1) == null ? 2 : 1)))
        .flatMap(path -> build.find(path, from).stream())
        .toList();
  }

  private void projectDependencies(Statement statement, GradleProject project) {
    String text = statement.text();
    for (GradleProject other : referenced(text, project)) {
      if (text.contains("platform(") || text.contains("enforcedPlatform(")) {
        project.dependencies().addPlatform(other.dependencies());
      } else {
        project.dependencies().addProject(other.folder());
      }
    }
    if (Expressions.values(statement.arguments()).contains("${rootProject}")) {
      project.dependencies().addProject(build.root().folder());
    }
  }

  private static void libraries(Kind kind, Statement statement, GradleProject project) {
    for (String notation : notations(statement.arguments(), project)) {
      project.dependencies().add(kind, notation);
      String artifact =
          Arrays.stream(notation.split(":")).limit(2).collect(Collectors.joining(":"));
      statement
          .flattened()
          .filter(inner -> inner.name().equals("strictly"))
          .flatMap(inner -> project.evaluate(inner.arguments()).stream())
          .forEach(version -> project.dependencies().add(Kind.FORCED, artifact + ":" + version));
    }
  }

  private static List<String> notations(String arguments, GradleProject project) {
    Map<String, String> parts = Expressions.named(arguments);
    if (parts.containsKey("group") && parts.containsKey("name")) {
      return List.of(
          project.expand(
              parts.get("group")
                  + ":"
                  + parts.get("name")
                  + ":"
                  + parts.getOrDefault("version", "")));
    }
    List<String> values = project.evaluate(arguments);
    boolean positional =
        values.stream().noneMatch(value -> value.contains(":"))
            && !values.isEmpty()
            && !values.get(0).contains("$");
    return positional ? List.of(String.join(":", values)) : values;
  }

  private void plugin(Statement statement, GradleProject project) {
    Matcher plugin = PLUGIN.matcher(statement.arguments());
    if (plugin.matches()) {
      addPlugin(
          plugin.group(1)
              + ":"
              + String.join("", project.evaluate(Objects.toString(plugin.group(2), ""))),
          project);
    }
  }

  /** Adds {@code id[:version]} under the coordinates of its plugin marker artifact. */
  private void addPlugin(String notation, GradleProject project) {
    String id = notation.split(":", 2)[0];
    project
        .dependencies()
        .add(Kind.PLUGIN, id + ":" + id + ".gradle.plugin" + notation.substring(id.length()));
    scripts.plugin(build.root().folder(), id).ifPresent(path -> applyScript(path, project));
  }

  private void applyExternal(Map<String, String> arguments, GradleProject project) {
    Optional.ofNullable(arguments.get("plugin")).ifPresent(id -> addPlugin(id, project));
    Optional.ofNullable(arguments.get("from"))
        .flatMap(path -> Folders.resolve(project.folder(), project.expand(path)))
        .ifPresent(path -> applyScript(path, project));
  }

  private static void set(List<String> arguments, GradleProject project) {
    if (arguments.size() == 2) {
      project.define(arguments.get(0), arguments.get(1));
    }
  }

  private static void assignment(Statement statement, String block, GradleProject project) {
    String name = statement.name();
    String assigned =
        statement.arguments().substring(statement.arguments().startsWith("=") ? 1 : 0);
    if (OUTPUT_NAME.matcher(block.equals("to") ? "to." + name : name).matches()) {
      Expressions.values(assigned).forEach(project::addName);
    } else if (name.equals("buildDir") || name.startsWith("layout.buildDirectory")) {
      project
          .evaluate(assigned)
          .forEach(path -> project.sourceSets().add(SourceLayout.Role.OUTPUT, path));
    }
    Matcher declaration = DECLARATION.matcher(statement.text());
    if (declaration.matches()) {
      Expressions.variable(declaration.group(1))
          .ifPresent(variable -> define(variable, declaration.group(2), project));
    }
  }

  private static void define(String variable, String expression, GradleProject project) {
    Map<String, String> entries = Expressions.named(expression);
    entries.forEach((key, value) -> project.define(variable + "." + key, value));
    if (entries.isEmpty()) {
      String value = String.join(",", Expressions.values(expression));
      // Variables are expanded where they are used, which is too late for the previous value.
      project.define(
          variable, value.contains("${" + variable + "}") ? project.expand(value) : value);
    }
  }
}
