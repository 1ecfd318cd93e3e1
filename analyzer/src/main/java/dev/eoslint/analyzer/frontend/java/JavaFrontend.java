package dev.eoslint.analyzer.frontend.java;

import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.frontend.java.parse.ParsedJava;
import dev.eoslint.analyzer.frontend.java.scan.Outline;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Parses the Java files of one tree on demand, each at most once. */
public final class JavaFrontend implements Frontend {
  private final SourceTree sources;
  private final JavaFileParser parser = new JavaFileParser();
  private final Map<String, Deferred<JavaFile>> trees = new ConcurrentHashMap<>();
  private final Map<String, Declarations> declarations = new ConcurrentHashMap<>();
  private final Map<Use, Boolean> uses = new ConcurrentHashMap<>();
  private final Set<Notice> notices = ConcurrentHashMap.newKeySet();

  private record Use(String path, Set<String> names) {}

  public JavaFrontend(SourceTree sources) {
    this.sources = sources;
  }

  @Override
  public JavaFile parse(SourceFile file) {
    return trees.computeIfAbsent(file.path(), path -> new Deferred<>(() -> read(file))).get();
  }

  /** Of a file that does not mention Kafka, few method bodies are ever needed. */
  private JavaFile read(SourceFile file) {
    SourceText text = sources.text(file);
    ParsedJava parsed =
        file.matters() ? parser.parse(text) : parser.parseDeclarations(text, notices::add);
    notices.addAll(parsed.notices());
    return parsed.file();
  }

  @Override
  public Declarations declarations(SourceFile file) {
    return declarations.computeIfAbsent(
        file.path(), path -> declarationsIn(Outline.of(tokens(file))));
  }

  private static Declarations declarationsIn(Outline outline) {
    return new Declarations(
        outline.preamble().packageName(),
        outline.preamble().imports(),
        outline.types().stream().map(type -> new Header(type.name(), type.superTypes())).toList());
  }

  @Override
  public boolean usesOneOf(SourceFile file, Set<String> names) {
    return uses.computeIfAbsent(
        new Use(file.path(), names), use -> containOneOf(tokens(file), names));
  }

  private static boolean containOneOf(Tokens tokens, Set<String> names) {
    Set<String> sought = new HashSet<>(names);
    Preamble.of(tokens).imports().stream()
        .filter(each -> each.name().startsWith("java."))
        .forEach(each -> sought.remove(each.simpleName()));
    return tokens.containOneOf(sought);
  }

  private Tokens tokens(SourceFile file) {
    return Tokens.of(sources.text(file));
  }

  /** Returns what could not be parsed so far, in natural order. */
  public List<Notice> notices() {
    return notices.stream().sorted().toList();
  }

  /** Returns the paths of the files that were parsed so far. */
  public Set<String> parsedFiles() {
    return Set.copyOf(trees.keySet());
  }
}
