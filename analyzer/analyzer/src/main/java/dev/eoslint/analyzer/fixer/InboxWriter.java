package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.InboxCall;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adds the inbox classes that the findings and the undecided writes of a request need.
 *
 * @param files the files whose findings count, among those of the request's inputs
 * @param migration the absolute path of a new file for the statements that create the table
 */
public record InboxWriter(
    Linter linter, LintRequest request, Predicate<Path> files, Optional<Path> migration) {
  private static final Pattern KOTLIN_FILE = Pattern.compile("(.*?)[^/]*\\.kt!(?:/.*)?");
  private static final Pattern KOTLIN_AS_MAIN_FOLDER =
      Pattern.compile("<sourceDirectory>[^<]*src/main/kotlin");

  /** Creates a writer of classes only. */
  public InboxWriter(Linter linter, LintRequest request, Predicate<Path> files) {
    this(linter, request, files, Optional.empty());
  }

  /** Returns a writer that also writes this migration, if there is one. */
  public InboxWriter withMigration(Optional<Path> file) {
    return new InboxWriter(linter, request, files, file);
  }

  /**
   * Writes the files. If the migration cannot be written, nothing is. A class that cannot be
   * written is a failure, and the others are added.
   */
  public InboxOutcome write(Progress progress) throws CheckException {
    LintResult result =
        new Checker(linter, request.searchingForInfos())
            .restrictedTo(files)
            .withProgress(progress)
            .run(new Comparison(/* baseline= */ false, Optional.empty()));
    NewFiles project = new NewFiles(request, files);
    List<InboxClass> wanted = wantedBy(result, project);
    List<String> written = new ArrayList<>();
    if (migration.isPresent()) {
      Path file = migration.get();
      String path =
          file.startsWith(request.root())
              ? FileNames.toString(request.root().relativize(file)).replace(File.separatorChar, '/')
              : FileNames.toString(file);
      Optional<String> failure = addMigration(path, wanted, project);
      if (failure.isPresent()) {
        return new InboxOutcome(List.of(), List.of(), List.of(), List.of(failure.get()), result);
      }
      written.add(path);
    }
    List<String> existing = new ArrayList<>();
    List<InboxTable> tables = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    List<InboxClass> classes = oneForEachSourceFolder(wanted, result);
    for (InboxClass inbox : classes) {
      String path = Folders.child(folderOf(inbox, result), inbox.name() + ".java");
      boolean exists = inbox.exists() || project.exists(path);
      String source = new InboxSource(inbox).java(hasNamesake(inbox, classes));
      Optional<String> failure =
          exists ? Optional.empty() : add(path, source, project.objectionToSource(path), project);
      if (failure.isPresent()) {
        failures.add(failure.get());
      } else {
        (exists ? existing : written).add(path);
        tables.add(InboxTable.of(inbox));
      }
    }
    return new InboxOutcome(
        written, existing, tables.stream().distinct().toList(), failures, result);
  }

  /** Writes the statements for the one table of the classes, or returns why it has not. */
  private static Optional<String> addMigration(
      String path, List<InboxClass> classes, NewFiles project) {
    return add(
        path,
        classes.isEmpty()
            ? ""
            : String.join("\n", InboxTable.of(classes.get(0)).statements()) + "\n",
        project.objectionToNamed(path).or(() -> objectionToOneMigration(classes)),
        project);
  }

  private static Optional<String> objectionToOneMigration(List<InboxClass> classes) {
    if (classes.isEmpty()) {
      return Optional.of("no listener needs or has an inbox class");
    }
    List<String> applications =
        classes.stream().map(inbox -> inbox.application().root()).distinct().sorted().toList();
    if (applications.size() > 1) {
      return Optional.of(
          "each of the applications in '%s' needs a migration of its own. Select one, with its folder for the command, -pl for Maven, or its project's task for Gradle"
              .formatted(
                  String.join(
                      "', '",
                      applications.stream().map(root -> root.isEmpty() ? "." : root).toList())));
    }
    return classes.stream().map(InboxClass::qualifier).distinct().count() > 1
        ? Optional.of(
            "the classes are for several databases. Run again without a migration, and add the printed statements to each")
        : Optional.empty();
  }

  /** Writes a file unless something speaks against it, or returns why it has not. */
  private static Optional<String> add(
      String path, String text, Optional<String> objection, NewFiles project) {
    Optional<String> reason = objection;
    try {
      if (reason.isEmpty()) {
        project.create(path, text);
      }
    } catch (IOException unwritten) {
      reason = Optional.of(AtomicFiles.reason(unwritten));
    }
    return reason.map(why -> "'%s' was not added: %s.".formatted(path, why));
  }

  /**
   * Returns the classes that the selected modules need, or else those that they have. What does not
   * fail the run only counts if nothing else needs a class.
   */
  private List<InboxClass> wantedBy(LintResult result, NewFiles project) {
    List<Finding> findings =
        result.unfolded().stream()
            .filter(finding -> result.owners().isSelected(finding, project::isSelected))
            .toList();
    List<InboxClass> wanted =
        new ArrayList<>(
            namedBy(findings.stream().filter(finding -> finding.severity() != Severity.INFO)));
    wanted.addAll(
        selected(contextsOf(result).flatMap(code -> code.missingInbox().stream()), project));
    if (wanted.isEmpty() || request.settings().gate().reportsUnchecked()) {
      wanted.addAll(forUncheckedWrites(result, project));
    }
    if (wanted.isEmpty()) {
      wanted.addAll(namedBy(findings.stream()));
    }
    return wanted.isEmpty() ? new WrittenInboxes(result.sources(), project).find() : wanted;
  }

  /** Returns one class for each source folder and database, in the shortest package. */
  private static List<InboxClass> oneForEachSourceFolder(
      List<InboxClass> wanted, LintResult result) {
    Map<List<String>, InboxClass> classes = new LinkedHashMap<>();
    wanted.stream()
        .sorted(
            Comparator.comparingInt((InboxClass inbox) -> inbox.packageName().length())
                .thenComparing(InboxClass::folder))
        .forEach(inbox ->
            classes.putIfAbsent(List.of(sourceFolderOf(inbox, result), inbox.name()), inbox));
    return List.copyOf(classes.values());
  }

  private static List<InboxClass> namedBy(Stream<Finding> findings) {
    return findings
        .flatMap(finding -> finding.fixDetails().snippet().stream())
        .flatMap(snippet -> snippet.inbox().stream())
        .toList();
  }

  /** Returns the classes that would settle a write that was not checked. */
  private static List<InboxClass> forUncheckedWrites(LintResult result, NewFiles project) {
    List<Site> unchecked =
        result.coverage().mainChecks().unchecked().stream().map(CheckedItem::site).toList();
    return selected(
        contextsOf(result)
            .flatMap(context -> context.database().flatMap(FixContext.Database::inbox).stream())
            .filter(call -> unchecked.stream().anyMatch(call::covers))
            .map(InboxCall::type),
        project);
  }

  private static Stream<FixContext> contextsOf(LintResult result) {
    return result.guarantees().inspections().stream()
        .flatMap(pipeline -> pipeline.fixContexts().stream());
  }

  private static List<InboxClass> selected(Stream<InboxClass> classes, NewFiles project) {
    return classes
        .filter(inbox ->
            project.isSelected(inbox.folder()) || project.isSelected(inbox.application().root()))
        .toList();
  }

  /**
   * Returns the folder for a class. Gradle and Maven compile no Java in {@code src/main/kotlin},
   * unless a POM makes that its source directory.
   */
  private static String folderOf(InboxClass inbox, LintResult result) {
    Matcher kotlin = KOTLIN_FILE.matcher(inbox.folder());
    if (!kotlin.matches()) {
      return inbox.folder();
    }
    String folder = Folders.parent(kotlin.group(1));
    int sources = (folder + "/").lastIndexOf("src/main/kotlin/");
    if (sources < 0) {
      return folder;
    }
    String module = folder.substring(0, sources);
    boolean compiled =
        Folders.upwardsFrom(Folders.parent(module)).stream()
            .flatMap(each -> result.sources().file(Folders.child(each, "pom.xml")).stream())
            .anyMatch(
                pom -> KOTLIN_AS_MAIN_FOLDER.matcher(result.sources().text(pom).content()).find());
    return module
        + (compiled ? "src/main/kotlin" : "src/main/java")
        + (inbox.packageName().isEmpty() ? "" : "/" + inbox.packageName().replace('.', '/'));
  }

  private static String sourceFolderOf(InboxClass inbox, LintResult result) {
    String folder = folderOf(inbox, result);
    return folder.substring(0, Math.max(0, folder.length() - inbox.packageName().length()));
  }

  /** Returns whether another module of the same application gets a class of this name. */
  private static boolean hasNamesake(InboxClass inbox, List<InboxClass> all) {
    return all.stream()
        .anyMatch(other ->
            !other.equals(inbox)
                && other.name().equals(inbox.name())
                && other.application().equals(inbox.application()));
  }
}
