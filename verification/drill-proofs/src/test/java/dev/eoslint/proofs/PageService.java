package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.rules.BuiltInRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The files of a service that a page of the manual shows, by their paths. */
record PageService(Map<String, String> files) {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern FILE = Pattern.compile("(?ms)^```\\w+ (src/\\S+)\\R(.*?)^```");

  /** The page leaves out imports and lets Lombok write the constructor. */
  private static final String IMPORTS =
      """
      import org.apache.kafka.clients.consumer.ConsumerRecord;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.context.annotation.*;
      import org.springframework.jdbc.core.JdbcTemplate;
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.core.KafkaTemplate;
      import org.springframework.stereotype.Component;
      import org.springframework.web.client.RestClient;
      """;

  /** Returns "The correct service" of {@code mistakes.md}, with the tutorial's two beans. */
  static PageService correctService(Path scratch) throws IOException, CheckException {
    String page = Files.readString(ROOT.resolve("docs/mistakes.md"));
    Map<String, String> files = new LinkedHashMap<>();
    FILE.matcher(page.substring(page.indexOf("## The correct service")))
        .results()
        .forEach(block -> files.put(block.group(1), block.group(2)));
    files.replaceAll((path, text) ->
        path.endsWith(".java")
            ? IMPORTS
                + text.replace("@RequiredArgsConstructor", "")
                    .replace("private final", "@Autowired")
            : text);
    String beans = tutorial().files().get("src/main/java/com/acme/billing/ContainerConfig.java");
    files.put("src/main/java/ContainerConfig.java", beans.replaceFirst("package .*", ""));
    files.putAll(inboxOf(files, Files.createTempDirectory(scratch, "service")));
    return new PageService(files);
  }

  /** Returns the inbox class and its table for the service. */
  private static Map<String, String> inboxOf(Map<String, String> service, Path root)
      throws IOException, CheckException {
    for (Map.Entry<String, String> file : service.entrySet()) {
      Files.createDirectories(root.resolve(file.getKey()).getParent());
      Files.writeString(root.resolve(file.getKey()), file.getValue());
    }
    LintRequest request = new LintRequest(root, List.of(root), LintSettings.defaults());
    Map<String, String> written = new LinkedHashMap<>();
    InboxOutcome outcome =
        new InboxWriter(new Linter(BuiltInRules.ruleSet()), request, any -> true)
            .write(Progress.NONE);
    for (String file : outcome.written()) {
      written.put(file, Files.readString(root.resolve(file)));
    }
    outcome
        .tables()
        .forEach(
            table -> written.put("src/main/resources/schema.sql", table.repeatableStatement()));
    return written;
  }

  /** Returns the tutorial's service before its pull request, which adds a mistake. */
  static PageService tutorial() throws IOException {
    Path sample = ROOT.resolve("test-fixtures/tutorial");
    Map<String, String> files = new LinkedHashMap<>();
    try (Stream<Path> all = Files.walk(sample.resolve("src"))) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        files.put(sample.relativize(file).toString().replace('\\', '/'), Files.readString(file));
      }
    }
    String page = Files.readString(ROOT.resolve("docs/tutorial.md"));
    FILE.matcher(page.substring(0, page.indexOf("Check a pull request")))
        .results()
        .forEach(block -> files.merge(block.group(1), block.group(2), PageService::edited));
    // The edits of eoslint:fix.
    return new PageService(files)
        .with(text ->
            text.replace(
                "enable-auto-commit: true",
                "enable-auto-commit: false\n      isolation-level: read_committed"));
  }

  /** The first and last line of a block find its place in the file. */
  private static String edited(String file, String block) {
    List<String> lines = new ArrayList<>(file.lines().toList());
    List<String> added = block.lines().toList();
    int first = lines.indexOf(added.get(0));
    int last = first + lines.subList(first, lines.size()).indexOf(added.get(added.size() - 1));
    lines.subList(first, last + 1).clear();
    lines.addAll(first, added);
    return String.join("\n", lines);
  }

  PageService with(UnaryOperator<String> change) {
    Map<String, String> changed = new LinkedHashMap<>(files);
    changed.replaceAll((path, text) -> change.apply(text));
    return new PageService(changed);
  }

  /** Returns the binary names of the classes that its Java files are named after. */
  List<String> classes() {
    return files.keySet().stream()
        .filter(path -> path.endsWith(".java"))
        .map(path -> path.replaceAll("^src/main/java/|\\.java$", "").replace('/', '.'))
        .toList();
  }

  /** Returns the loader of its classes and resources, which go into {@code folder}. */
  URLClassLoader compileInto(Path folder) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-parameters", "-d", folder.toString()));
    for (Map.Entry<String, String> each : files.entrySet()) {
      Path file = folder.resolve(each.getKey().replaceFirst("^src/main/\\w+/", ""));
      Files.createDirectories(file.getParent());
      Files.writeString(file, each.getValue());
      if (each.getKey().endsWith(".java")) {
        arguments.add(file.toString());
      }
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }
}
