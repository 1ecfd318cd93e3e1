package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;
import com.github.javaparser.Problem;
import com.github.javaparser.TokenRange;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.stmt.BlockStmt;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the text of a Java file into its tree with the parser library. */
final class JavaSyntax {

  private JavaSyntax() {}

  /**
   * Returns what a file says; a syntax error becomes a notice.
   *
   * @param preamble what stands before the excerpt
   * @param leftOut the statements of the bodies that are empty in the excerpt, by their places
   */
  static ParsedJava file(Excerpt excerpt, Preamble preamble, Map<Span, List<Statement>> leftOut) {
    ParseResult<CompilationUnit> result = new JavaParser(configuration()).parse(excerpt.text());
    return new ParsedJava(
        read(result.getResult().orElseGet(CompilationUnit::new), excerpt, preamble, leftOut),
        result.getProblems().stream().limit(1).map(problem -> notice(problem, excerpt)).toList());
  }

  /** Returns what a block says, in a file with these imports; nothing if it has a syntax error. */
  static Optional<List<Statement>> body(Excerpt excerpt, List<JavaFile.Import> imports) {
    ParseResult<BlockStmt> result = new JavaParser(configuration()).parseBlock(excerpt.text());
    return result
        .getResult()
        .filter(block -> result.isSuccessful())
        .map(block -> new Conversion(excerpt, imports, Map.of()).body(block).statements());
  }

  private static ParserConfiguration configuration() {
    ParserConfiguration configuration =
        new ParserConfiguration()
            .setLanguageLevel(LanguageLevel.JAVA_25)
            .setAttributeComments(false);
    // The processors judge language levels and attach comments, which costs more than parsing.
    configuration.getProcessors().clear();
    return configuration;
  }

  private static JavaFile read(
      CompilationUnit unit,
      Excerpt excerpt,
      Preamble preamble,
      Map<Span, List<Statement>> leftOut) {
    List<JavaFile.Import> imports = new ArrayList<>(preamble.imports());
    for (ImportDeclaration each : unit.getImports()) {
      imports.add(new JavaFile.Import(each.getNameAsString(), each.isStatic(), each.isAsterisk()));
    }
    DeclarationReader declarations = new Conversion(excerpt, imports, leftOut).declarations();
    return new JavaFile(
        excerpt.file().path(),
        unit.getPackageDeclaration()
            .map(declared -> declared.getNameAsString())
            .orElse(preamble.packageName()),
        imports,
        unit.getTypes().stream().map(declarations::type).toList());
  }

  private static Notice notice(Problem problem, Excerpt excerpt) {
    Site site =
        problem
            .getLocation()
            .flatMap(TokenRange::toRange)
            .map(excerpt::site)
            .orElseGet(() -> Site.startOf(excerpt.file().path()));
    String message = problem.getMessage().lines().findFirst().orElse("syntax error").strip();
    return new Notice(
        Notice.Level.INCOMPLETE,
        site,
        "The Java source has a syntax error, so that parts of it were not analysed: "
            + withFinalPeriod(message));
  }

  /** Returns {@code message} as a sentence. */
  private static String withFinalPeriod(String message) {
    return message.endsWith(".") ? message : message + ".";
  }
}
