package dev.eoslint.analyzer.symbols;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.eoslint.analyzer.model.Site;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** What javac says of each expression in some sources, by its site. */
final class JavacAnswers {
  /**
   * What an expression means.
   *
   * @param element the variable that it names, or the method or constructor that it calls
   * @param type its erased type
   */
  record Answer(Optional<Element> element, String type) {}

  private final Map<Site, Answer> answers = new HashMap<>();
  private final Map<Element, Site> declarations = new HashMap<>();
  private final Trees trees;
  private final Types types;

  private JavacAnswers(JavacTask task) {
    trees = Trees.instance(task);
    types = task.getTypes();
  }

  static JavacAnswers of(Path root, List<Path> files) throws IOException {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager =
        javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      JavacTask task =
          (JavacTask)
              javac.getTask(
                  null,
                  manager,
                  null,
                  List.of("-proc:none"),
                  null,
                  manager.getJavaFileObjectsFromPaths(files));
      Iterable<? extends CompilationUnitTree> units = task.parse();
      task.analyze();
      JavacAnswers answers = new JavacAnswers(task);
      for (CompilationUnitTree unit : units) {
        answers.read(
            unit,
            root.relativize(Path.of(unit.getSourceFile().toUri())).toString().replace('\\', '/'));
      }
      return answers;
    }
  }

  Optional<Answer> at(Site expression) {
    return Optional.ofNullable(answers.get(expression));
  }

  /** Returns where a variable or method is declared; empty if the compiler has generated it. */
  Optional<Site> declarationOf(Element element) {
    return Optional.ofNullable(declarations.get(element));
  }

  private void read(CompilationUnitTree unit, String file) {
    new TreePathScanner<Void, Void>() {
      @Override
      public Void scan(Tree tree, Void unused) {
        if (tree != null) {
          note(new TreePath(getCurrentPath(), tree), file);
        }
        return super.scan(tree, null);
      }
    }.scan(new TreePath(unit), null);
  }

  private void note(TreePath path, String file) {
    Tree tree = path.getLeaf();
    CompilationUnitTree unit = path.getCompilationUnit();
    long start = trees.getSourcePositions().getStartPosition(unit, tree);
    long end = trees.getSourcePositions().getEndPosition(unit, tree);
    if (start < 0 || end <= start) {
      return;
    }
    LineMap lines = unit.getLineMap();
    Site site =
        new Site(
            file,
            (int) lines.getLineNumber(start),
            (int) lines.getColumnNumber(start),
            (int) lines.getLineNumber(end),
            (int) lines.getColumnNumber(end));
    TypeMirror type = trees.getTypeMirror(path);
    if (tree instanceof VariableTree || tree instanceof MethodTree) {
      declarations.put(trees.getElement(path), site);
    } else if (tree instanceof ExpressionTree
        && type != null
        && type.getKind() != TypeKind.PACKAGE
        && type.getKind() != TypeKind.EXECUTABLE) {
      answers.putIfAbsent(
          site,
          new Answer(
              Optional.ofNullable(trees.getElement(path)),
              types.erasure(type).toString().replaceAll("@\\S+ | ", "")));
    }
  }
}
