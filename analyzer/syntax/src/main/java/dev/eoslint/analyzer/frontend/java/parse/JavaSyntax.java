package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import dev.eoslint.analyzer.frontend.java.generated.GeneratedMembers;
import dev.eoslint.analyzer.frontend.java.scan.ModuleImports;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.frontend.java.sketch.Fragment;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs JavaParser on one file. */
final class JavaSyntax {

  /** JavaParser needs several hundred bytes of heap for each token of a call. */
  static final int MAX_TOKENS = 150_000;

  private final Tokens tokens;
  private final Preamble preamble;
  private final Set<Integer> apart;
  private final List<Notice> problems = new ArrayList<>();

  /**
   * Prepares one parse.
   *
   * @param apart the opening tokens of the blocks that get a call of their own
   */
  JavaSyntax(Tokens tokens, Preamble preamble, Set<Integer> apart) {
    this.tokens = tokens;
    this.preamble = preamble;
    this.apart = apart;
  }

  /**
   * Parses the file.
   *
   * @param skipped the opening tokens of the bodies that stay empty
   */
  ParsedJava file(Set<Integer> skipped) {
    Set<Integer> emptied = new HashSet<>(apart);
    emptied.addAll(skipped);
    return file(Excerpt.of(tokens, preamble.end(), tokens.count(), emptied));
  }

  /** Parses code that stands outside of any class. */
  ParsedJava fragment(Fragment fragment) {
    return file(Excerpt.of(tokens, preamble, fragment, apart));
  }

  /** Returns the name of the class that a file is expected to declare. */
  static String classNameOf(String path) {
    String name = Folders.name(path);
    return name.lastIndexOf('.') > 0 ? name.substring(0, name.lastIndexOf('.')) : name;
  }

  private ParsedJava file(Excerpt excerpt) {
    JavaFile file =
        this.<CompilationUnit, JavaFile>parse(
                excerpt,
                Site.startOf(excerpt.file().path()),
                JavaParser::parse,
                unit -> convert(unit, excerpt))
            .orElseGet(() -> new JavaFile(excerpt.file().path(), "", List.of(), List.of()));
    return new ParsedJava(
        file, problems.stream().sorted(Comparator.comparing(Notice::site)).toList());
  }

  private List<Statement> block(int opening) {
    Excerpt excerpt = Excerpt.of(tokens, opening, tokens.partner(opening, '}') + 1, apart);
    return parse(
            excerpt,
            tokens.source().site(tokens.start(opening), tokens.end(opening)),
            JavaParser::parseBlock,
            block -> conversion(excerpt, preamble.imports()).body(block).statements())
        .orElse(List.of());
  }

  /** Makes one call of the parser. A failure without a place of its own is at {@code start}. */
  private <N, T> Optional<T> parse(
      Excerpt excerpt,
      Site start,
      BiFunction<JavaParser, String, ParseResult<N>> rule,
      Function<N, T> convert) {
    if (excerpt.tokenCount() > MAX_TOKENS) {
      return refuse(start, "it has more than " + MAX_TOKENS + " tokens");
    }
    try {
      ParseResult<N> result = rule.apply(new JavaParser(configuration()), excerpt.text());
      // A recovery that fails adds a problem without a place.
      result.getProblems().stream()
          .filter(
              problem -> problem.getLocation().isPresent() || problem.equals(result.getProblem(0)))
          .forEach(problem -> problems.add(SyntaxErrors.notice(problem, excerpt)));
      return result.getResult().map(convert);
    } catch (StackOverflowError tooDeep) {
      return refuse(start, "it is nested too deeply");
    } catch (RuntimeException | AssertionError failure) {
      // JavaParser's error recovery can leave incomplete nodes, which its own assertions reject.
      return refuse(start, failure.getClass().getSimpleName());
    }
  }

  private <T> Optional<T> refuse(Site start, String reason) {
    problems.add(
        new Notice(
            Notice.Level.INCOMPLETE, start, "The file could not be parsed: " + reason + "."));
    return Optional.empty();
  }

  private Conversion conversion(Excerpt excerpt, List<JavaFile.Import> imports) {
    Map<Integer, List<Statement>> leftOut =
        excerpt.emptied().stream()
            .filter(apart::contains)
            .collect(Collectors.toMap(Function.identity(), this::block));
    return new Conversion(excerpt, new GeneratedMembers(imports), leftOut, problems);
  }

  private JavaFile convert(CompilationUnit unit, Excerpt excerpt) {
    String path = excerpt.file().path();
    List<JavaFile.Import> imports = new ArrayList<>(preamble.imports());
    for (ImportDeclaration each : unit.getImports()) {
      if (each.isModule()) {
        imports.addAll(ModuleImports.of(each.getNameAsString()));
      } else {
        imports.add(
            new JavaFile.Import(each.getNameAsString(), each.isStatic(), each.isAsterisk()));
      }
    }
    for (var type : unit.getTypes()) {
      if (type instanceof ClassOrInterfaceDeclaration implicit
          && (implicit.isCompact() || implicit.getNameAsString().equals(Excerpt.FRAGMENT_CLASS))) {
        // JEP 512: the class of a compact source file is named after it and imports java.base.
        implicit.setName(classNameOf(path));
        imports.addAll(ModuleImports.of("java.base"));
      }
    }
    return new JavaFile(
        path,
        unit.getPackageDeclaration()
            .map(declared -> declared.getNameAsString())
            .orElse(preamble.packageName()),
        imports,
        unit.getTypes().stream().map(conversion(excerpt, imports).declarations()::type).toList());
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
}
