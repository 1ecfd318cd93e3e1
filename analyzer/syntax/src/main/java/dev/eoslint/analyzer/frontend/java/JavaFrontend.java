package dev.eoslint.analyzer.frontend.java;

import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.frontend.java.parse.ParsedJava;
import dev.eoslint.analyzer.frontend.java.scan.Outline;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.frontend.java.sketch.MissingImports;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Parses Java files on demand. Front ends over the same revision of a file share its tree. */
public final class JavaFrontend implements Frontend {

  private static final Derivation.Summary<Written> WRITTEN =
      (file, text) -> written(file, Tokens.of(text));

  private final SourceTree sources;
  private final Map<String, ParsedJava> parsed = new ConcurrentHashMap<>();
  private final Map<String, Boolean> declaredTypes = new ConcurrentHashMap<>();

  /** What a file declares, and the imports that it seems to lack. */
  private record Written(Declarations declarations, List<JavaFile.Import> missing) {}

  private record Tree(List<JavaFile.Import> assumed) implements Derivation<ParsedJava> {
    @Override
    public ParsedJava from(SourceFile file, SourceText text) {
      JavaFileParser parser = new JavaFileParser(assumed);
      ParsedJava whole = parser.parse(text);
      // A Kafka client of which a whole method is missing would seem to lack its commits.
      ParsedJava parsed =
          whole.notices().isEmpty() || file.matters() ? whole : parser.parseByMethods(text);
      // A decompiler writes some methods that do not parse. A call of one counts as unknown code.
      boolean isHelper = file.isInLibrary() && !file.matters();
      return new ParsedJava(
          parsed.file(),
          parsed.notices().stream()
              .filter(notice -> !isHelper || !isInMethod(notice.site(), parsed.file().types()))
              .limit(1)
              .toList());
    }

    private static boolean isInMethod(Site site, List<TypeDeclaration> types) {
      return types.stream()
          .anyMatch(type ->
              isInMethod(site, type.memberTypes())
                  || type.methods().stream()
                      .anyMatch(method -> method.isUnreadable() && method.site().contains(site)));
    }
  }

  private record Use(Set<String> names) implements Derivation.Summary<Boolean> {

    @Override
    public Boolean from(SourceFile file, SourceText text) {
      return containOneOf(Tokens.of(text), names);
    }
  }

  public JavaFrontend(SourceTree sources) {
    this.sources = sources;
  }

  @Override
  public JavaFile parse(SourceFile file) {
    ParsedJava tree = sources.derived(file, new Tree(assumedImports(file)));
    parsed.putIfAbsent(file.path(), tree);
    return tree.file();
  }

  @Override
  public Optional<Expression> expression(String code, Site site) {
    String text =
        "class Holder { Object value ="
            + "\n".repeat(site.startLine() - 1)
            + " ".repeat(site.startColumn())
            + code
            + "; }";
    return new JavaFileParser()
        .parse(new SourceText(site.file(), text)).file().types().stream()
            .flatMap(holder -> holder.fields().stream())
            .findFirst()
            .flatMap(Variable::initialiser);
  }

  @Override
  public Declarations declarations(SourceFile file) {
    Declarations written = sources.derived(file, WRITTEN).declarations();
    List<JavaFile.Import> assumed = assumedImports(file);
    return assumed.isEmpty()
        ? written
        : new Declarations(
            written.packageName(),
            Stream.concat(written.imports().stream(), assumed.stream()).toList(),
            written.types());
  }

  /** A well-known name without an import is the library's, unless the project declares it. */
  private List<JavaFile.Import> assumedImports(SourceFile file) {
    List<JavaFile.Import> missing = sources.derived(file, WRITTEN).missing();
    return missing.isEmpty()
        ? missing
        : missing.stream()
            .filter(each ->
                each.isStatic()
                    || !declaredTypes.computeIfAbsent(each.simpleName(), this::declaresType))
            .toList();
  }

  private boolean declaresType(String name) {
    return sources.javaFilesNamed(name).stream().anyMatch(file -> declaresType(file, name))
        || sources.javaFilesPerhapsContaining(name).stream()
            .anyMatch(file -> !file.isInLibrary() && declaresType(file, name));
  }

  private boolean declaresType(SourceFile file, String name) {
    return sources.derived(file, WRITTEN).declarations().types().stream()
        .anyMatch(type -> type.name().equals(name));
  }

  private static Written written(SourceFile file, Tokens tokens) {
    Outline outline = Outline.of(tokens);
    return new Written(
        declarationsIn(outline),
        file.isInLibrary() ? List.of() : MissingImports.in(tokens, outline.preamble()));
  }

  private static Declarations declarationsIn(Outline outline) {
    return new Declarations(
        outline.preamble().packageName(),
        outline.preamble().imports(),
        outline.types().stream().map(type -> new Header(type.name(), type.superTypes())).toList());
  }

  @Override
  public boolean usesOneOf(SourceFile file, Set<String> names) {
    return sources.derived(file, new Use(names));
  }

  private static boolean containOneOf(Tokens tokens, Set<String> names) {
    Set<String> sought = new HashSet<>(names);
    Preamble.of(tokens).imports().stream()
        .filter(each -> each.name().startsWith("java."))
        .forEach(each -> sought.remove(each.simpleName()));
    return tokens.containOneOf(sought);
  }

  /** Returns what could not be parsed so far, in natural order. */
  public List<Notice> notices() {
    return parsed.values().stream().flatMap(tree -> tree.notices().stream()).sorted().toList();
  }

  /** Returns the paths of the files that were parsed so far. */
  public Set<String> parsedFiles() {
    return Set.copyOf(parsed.keySet());
  }
}
