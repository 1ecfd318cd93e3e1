package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.kotlin.ClassLocations;
import dev.eoslint.analyzer.kotlin.CompiledKotlin;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.BuildFiles;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stands in for the Kotlin of the merge base, which has no classes. The copy of the merge base gets
 * the current Kotlin files and classes, so that it shows what other changes have caused. A finding
 * in Kotlin code that has changed itself counts as new.
 */
final class KotlinChanges {
  private static final Pattern IMPORT = Pattern.compile("(?m)^[ \\t]*+import .*");

  private final SourceTree current;

  /** The files of the merge base, by their current paths. */
  private final Map<String, KotlinText> earlier = new HashMap<>();

  private KotlinChanges(SourceTree current) {
    this.current = current;
  }

  /**
   * Replaces the Kotlin in a copy of the merge base.
   *
   * @param files those of the copy
   * @param renames the current path of each file that has been renamed
   */
  static KotlinChanges applyTo(
      Path copy,
      List<String> files,
      Map<String, String> renames,
      LintRequest request,
      SourceTree current)
      throws IOException {
    KotlinChanges changes = new KotlinChanges(current);
    List<Path> sources =
        current.files(FileKind.OTHER_JVM_SOURCE).stream()
            .filter(file -> KotlinText.isKotlin(file.path()))
            .map(SourceFile::location)
            .toList();
    if (sources.isEmpty()) {
      return changes;
    }
    for (String file : files.stream().filter(KotlinText::isKotlin).toList()) {
      Path old = FileNames.resolve(copy, file);
      if (Disk.isRegularFile(old)) {
        changes.earlier.put(renames.getOrDefault(file, file), new KotlinText(SourceText.read(old)));
        Files.delete(old);
      }
    }
    List<Path> classes =
        CompiledKotlin.classFiles(
            new Project(current, BuildFiles.read(current, request.modules())),
            new ClassLocations(
                request.modules(), request.settings().libraries().classes(), Map.of()));
    for (Path file :
        Stream.concat(sources.stream(), classes.stream())
            .filter(each -> each.startsWith(current.root()))
            .toList()) {
      Path target = copy.resolve(current.root().relativize(file));
      // The times tell whether the classes are current. A link in the copy is never followed.
      if (Stream.iterate(target, each -> !each.equals(copy), Path::getParent)
          .noneMatch(Disk::isSymbolicLink)) {
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.write(target, Disk.readAllBytes(file));
        Files.setLastModifiedTime(target, Disk.getLastModifiedTime(file));
      }
    }
    return changes;
  }

  /**
   * Returns whether a place of a finding is in a Kotlin function, or a part of a class outside its
   * functions, that has changed.
   */
  boolean touch(Finding finding) {
    return Stream.of(
            Stream.of(finding.site()),
            finding.related().stream().map(RelatedSite::site),
            finding.path().stream().map(RelatedSite::site),
            finding.counterexample().steps().stream().map(Counterexample.Step::site))
        .flatMap(sites -> sites)
        .anyMatch(site -> KotlinText.isKotlin(site.file()) && hasChanged(site));
  }

  private boolean hasChanged(Site site) {
    KotlinText before = earlier.get(site.file());
    Optional<KotlinText> now =
        current.file(site.file()).map(file -> current.derived(file, KotlinText.OF_FILE));
    if (before == null || now.isEmpty()) {
      return true;
    }
    return now.get().around(site).stream()
        .filter(KotlinChanges::isFunction)
        .findFirst()
        .map(function -> codeOf(now.get(), function))
        .map(code ->
            before.declarations().stream()
                .filter(KotlinChanges::isFunction)
                .noneMatch(old -> codeOf(before, old).equals(code)))
        .orElseGet(() -> !outsideFunctions(before).equals(outsideFunctions(now.get())));
  }

  private static boolean isFunction(KotlinText.Declaration declaration) {
    return declaration.keyword().equals("fun");
  }

  private static String codeOf(KotlinText file, KotlinText.Declaration function) {
    return file.withoutComments(function.start(), function.end()).replaceAll("\\s", "");
  }

  private static String outsideFunctions(KotlinText file) {
    StringBuilder code = new StringBuilder();
    int from = 0;
    for (KotlinText.Declaration each : file.declarations()) {
      if (isFunction(each) && each.start() >= from) {
        code.append(file.withoutComments(from, each.start()));
        from = each.end();
      }
    }
    code.append(file.withoutComments(from, file.code().length()));
    return IMPORT.matcher(code).replaceAll("").replaceAll("\\s", "");
  }
}
