package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.config.placeholder.BuildValues;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.project.model.ResourceFilter;
import dev.eoslint.analyzer.source.SourceLayout.Role;
import dev.eoslint.analyzer.source.SourceLayout.Root;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The source, resource and output folders of a Gradle project. */
final class SourceSets {
  private static final Pattern DIRECTORIES =
      Pattern.compile("\\b(setSrcDirs|srcDirs? ?(?:\\+?=)?) ?(.*)");
  private static final Pattern MAIN = Pattern.compile("\\bmain\\b");
  private static final Pattern TEST =
      Pattern.compile("\\btest|Test|\\bit\\b(?!\\.)|\\bintegration|\\bjmh|\\bbenchmark|\\be2e");

  /** Tokens that come from a file instead may hold placeholders for the application. */
  private static final Pattern LISTED_TOKENS =
      Pattern.compile("filter\\b.{0,60}ReplaceTokens.{0,30}tokens.{1,6}(?:\\[|mapOf)");

  private final String folder;
  private final List<Root> roots = new ArrayList<>();
  private final List<Expansion> expanded = new ArrayList<>();

  /**
   * A call of {@code expand} or {@code filter}, whose values are only known if they are the
   * project's properties.
   */
  private record Expansion(
      List<String> includes, ResourceFilter.Delimiter delimiter, boolean ofProject) {}

  SourceSets(String folder) {
    this.folder = folder;

    add(Role.SOURCES, "src/main/java");
    add(Role.RESOURCES, "src/main/resources");
    add(Role.TESTS, "src/test/java");
    add(Role.TESTS, "src/test/resources");
    add(Role.OUTPUT, "build");
  }

  void add(Role role, String path) {
    Folders.resolve(folder, BuildSources.boundedPath(path))
        .ifPresent(resolved -> roots.add(new Root(resolved, role)));
  }

  /**
   * Reads a statement that configures {@code sourceSets}.
   *
   * @param context the heads of the enclosing blocks
   */
  void configure(String context, Statement statement, Function<String, List<String>> evaluate) {
    Matcher directories = DIRECTORIES.matcher(statement.text());
    if (!directories.find()) {
      statement
          .body()
          .forEach(inner -> configure(context + " " + statement.text(), inner, evaluate));
      return;
    }
    roleOf(context + " " + statement.text().substring(0, directories.start()))
        .ifPresent(role -> evaluate.apply(directories.group(2)).forEach(path -> add(role, path)));
  }

  private static Optional<Role> roleOf(String sourceSet) {
    if (MAIN.matcher(sourceSet).find()) {
      return Optional.of(sourceSet.contains("resources") ? Role.RESOURCES : Role.SOURCES);
    }
    return TEST.matcher(sourceSet).find() ? Optional.of(Role.TESTS) : Optional.empty();
  }

  /**
   * Reads the {@code processResources} task, or a part of it that is limited to {@code includes}.
   */
  void processResources(Statement statement, List<String> includes) {
    if (statement.name().equals("expand")) {
      expanded.add(
          new Expansion(
              includes,
              ResourceFilter.Delimiter.GROOVY,
              statement.arguments().matches("[( ]*project\\.properties[ )]*")));
    } else if (LISTED_TOKENS.matcher(statement.text()).lookingAt()) {
      expanded.add(new Expansion(includes, ResourceFilter.Delimiter.AT, /* ofProject= */ false));
    }
    List<String> matching =
        statement.name().equals("filesMatching") ? Expressions.strings(statement.text()) : includes;
    statement.body().forEach(inner -> processResources(inner, matching));
  }

  List<Root> roots() {
    return List.copyOf(roots);
  }

  List<ResourceFilter> filters(Function<String, Optional<String>> variables) {
    return roots.stream()
        .filter(root -> root.role() == Role.RESOURCES)
        .flatMap(root ->
            expanded.stream()
                .map(expansion ->
                    new ResourceFilter(
                        root.folder(),
                        expansion.includes(),
                        List.of(),
                        List.of(expansion.delimiter()),
                        name ->
                            Expressions.variable(name)
                                .filter(any -> expansion.ofProject())
                                .flatMap(variables)
                                .or(() -> standIn(name)))))
        .toList();
  }

  private static Optional<String> standIn(String expression) {
    return Optional.of(expression)
        .filter(LibraryName.GRADLE_BUILD_VALUE::matches)
        .map(BuildValues::mark);
  }
}
