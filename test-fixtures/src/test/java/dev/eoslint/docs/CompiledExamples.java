package dev.eoslint.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.eoslint.drills.Drill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.Elements;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * What the compiler finds when it compiles examples against eoslint.
 *
 * @param used the types and members of eoslint that the examples use
 * @param marked all types and members that are marked as API
 */
record CompiledExamples(Set<Element> used, List<Element> marked) {
  private static final List<String> API_PACKAGES =
      List.of(
          "dev.eoslint.analyzer.fix",
          "dev.eoslint.analyzer.lint",
          "dev.eoslint.analyzer.model",
          "dev.eoslint.analyzer.model.guarantee",
          "dev.eoslint.analyzer.rule",
          "dev.eoslint.analyzer.source",
          "dev.eoslint.reports",
          "dev.eoslint.rules",
          Drill.class.getPackageName());

  private static final Pattern CLASS = Pattern.compile("\\bclass (\\w+)");

  /** Compiles the texts of whole files into {@code folder}, and fails on an error. */
  static CompiledExamples of(List<String> sources, Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String source : sources) {
      String name = CLASS.matcher(source).results().findFirst().orElseThrow().group(1);
      files.add(Files.writeString(folder.resolve(name + ".java"), source));
    }
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    try (StandardJavaFileManager manager = javac.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
      JavacTask task =
          (JavacTask)
              javac.getTask(
                  null,
                  manager,
                  diagnostics,
                  List.of("-proc:none", "-d", folder.toString()),
                  null,
                  manager.getJavaFileObjectsFromPaths(files));
      Iterable<? extends CompilationUnitTree> units = task.parse();
      task.analyze();
      assertThat(diagnostics.getDiagnostics())
          .filteredOn(it -> it.getKind() == Diagnostic.Kind.ERROR)
          .isEmpty();
      CompiledExamples found =
          new CompiledExamples(
              usedIn(units, task),
              API_PACKAGES.stream()
                  .map(task.getElements()::getPackageElement)
                  .flatMap(CompiledExamples::markedIn)
                  .toList());
      task.generate();
      return found;
    }
  }

  private static Set<Element> usedIn(
      Iterable<? extends CompilationUnitTree> units, JavacTask task) {
    Trees trees = Trees.instance(task);
    Elements elements = task.getElements();
    Set<Element> used = new LinkedHashSet<>();
    TreePathScanner<Void, Void> scanner =
        new TreePathScanner<>() {
          @Override
          public Void scan(Tree tree, Void unused) {
            Element named =
                tree == null ? null : trees.getElement(new TreePath(getCurrentPath(), tree));
            if (named != null
                && named.getKind() != ElementKind.PACKAGE
                && elements.getPackageOf(named).toString().startsWith("dev.eoslint.")) {
              used.add(named);
            }
            return super.scan(tree, null);
          }
        };
    units.forEach(unit -> scanner.scan(new TreePath(unit), null));
    return used;
  }

  /** The mark of a record component also lands on its private field, which does not count. */
  private static Stream<Element> markedIn(Element owner) {
    return owner.getEnclosedElements().stream()
        .filter(it -> it.getModifiers().contains(Modifier.PUBLIC))
        .filter(it -> it.getKind() != ElementKind.RECORD_COMPONENT)
        .filter(it -> it.getKind() == ElementKind.ENUM_CONSTANT || hasMark(it))
        .flatMap(it -> Stream.concat(Stream.of(it), markedIn(it)));
  }

  private static boolean hasMark(Element element) {
    return element.getAnnotationMirrors().stream()
        .anyMatch(
            mark -> mark.getAnnotationType().asElement().getSimpleName().contentEquals("Api"));
  }
}
