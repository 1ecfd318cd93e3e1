package dev.eoslint.differential.environments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.WhyReport;
import dev.eoslint.rules.BuiltInRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One service as the real tools see it, and as we do.
 *
 * @param rendered the manifests of each environment
 */
record Trial(Map<String, String> rendered, List<Truth> truths, JsonNode why) {
  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  static Trial run(Service service, Path scratch) throws Exception {
    Path repository = scratch.resolve("service");
    service.writeTo(repository);
    Map<String, String> rendered = new TreeMap<>();
    List<Truth> truths = new ArrayList<>();
    for (String environment : Service.COMPARED) {
      Renderer renderer = service.renderers().get(environment);
      String manifests = renderer.render(repository);
      rendered.put(environment, manifests);
      Boot boot =
          new Boot(
              repository.resolve(Application.RESOURCES),
              scratch.resolve(environment),
              service.workingFolder());
      Map<Setting, String> first = boot.settings(renderer.start(manifests, "pod1"));
      Map<Setting, String> second = boot.settings(renderer.start(manifests, "pod2"));
      for (Setting setting : Setting.values()) {
        truths.add(new Truth(environment, setting, first.get(setting), second.get(setting)));
      }
    }
    return new Trial(rendered, truths, askWhy(repository));
  }

  private static JsonNode askWhy(Path repository) throws Exception {
    List<Path> inputs = List.of(repository.resolve(Application.LISTENER));
    ProjectFolders folders = ProjectFolders.of(inputs);
    LintResult result =
        LINTER.lint(
            folders.request(inputs, folders.settings(LINTER.catalogue()), List.of()).forVerdicts());
    if (result.incomplete()) {
      throw new IllegalStateException("The analysis failed: " + result.failures());
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new WhyReport(Application.LISTENER, OptionalInt.empty(), true, "test", Commands.COMMAND_LINE)
        .write(result, out);
    return new ObjectMapper().readTree(out.toByteArray());
  }

  List<Truth.Grade> grades() {
    return truths.stream().map(truth -> truth.grade(truth.rows(why))).toList();
  }

  /** A line for each value that is wrong or undecided. */
  List<String> complaints() {
    List<String> lines = new ArrayList<>();
    for (Truth truth : truths) {
      List<JsonNode> rows = truth.rows(why);
      Truth.Grade grade = truth.grade(rows);
      if (grade != Truth.Grade.DECIDED) {
        lines.add(
            grade + " " + truth.text() + ", ours: " + rows.stream().map(Trial::describe).toList());
      }
    }
    return lines;
  }

  private static String describe(JsonNode row) {
    return Stream.of(
            "/value",
            "/instances",
            "/certainty",
            "/profile",
            "/location/path",
            "/location/startLine")
        .map(field -> row.at(field).asText())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }

  void writeTo(Path folder) throws IOException {
    Map<String, String> files = new TreeMap<>();
    rendered.forEach((environment, manifests) -> files.put(environment + ".yaml", manifests));
    files.put("why.json", why.toPrettyString());
    Documents.write(folder, files);
  }
}
