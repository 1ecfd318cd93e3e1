package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.lint.suppression.Comment;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A comment that begins with {@code eoslint:guarantee}.
 *
 * @param word what stands in its brackets; empty if it has none
 * @param scope the class, method or statement that it stands before, or the line that it ends
 */
record PromiseComment(Site site, Optional<String> word, Site scope) {

  private static final String MARK = "eoslint:guarantee";

  /** In a block comment, it may begin any line. */
  private static final Pattern WORDS =
      Pattern.compile(
          "(?m)(?:\\A/[/*]+|^[ \\t]*+\\*?)[ \\t]*+"
              + MARK
              + "\\w*+[ \\t]*+(?:\\[([^\\]\\r\\n]*+)\\])?");

  private static final Derivation<List<PromiseComment>> IN_FILE = (file, text) -> in(text);

  /**
   * Returns the comments of a tree.
   *
   * @param kotlin the Kotlin files that were analyzed
   */
  static List<PromiseComment> in(SourceTree sources, Set<String> kotlin) {
    return Stream.concat(
            sources.mattering(FileKind.JAVA).stream(),
            sources.files(FileKind.OTHER_JVM_SOURCE).stream()
                .filter(file -> kotlin.contains(file.path())))
        .flatMap(file -> sources.derived(file, IN_FILE).stream())
        .toList();
  }

  /** Returns whether the sources have one, before it is known which Kotlin files are read. */
  static boolean mayBeIn(SourceTree sources) {
    return !in(
            sources,
            sources.mattering(FileKind.OTHER_JVM_SOURCE).stream()
                .map(SourceFile::path)
                .filter(KotlinText::isKotlin)
                .collect(Collectors.toSet()))
        .isEmpty();
  }

  private static List<PromiseComment> in(SourceText text) {
    if (!text.content().contains(MARK)) {
      return List.of();
    }
    if (KotlinText.isKotlin(text.path())) {
      KotlinText kotlin = new KotlinText(text);
      return in(text, Comment.inKotlin(kotlin), line -> Optional.of(kotlin.constructAt(line)));
    }
    List<Site> nodes = nodes(new JavaFileParser().parse(text).file());
    return in(
        text,
        Comment.inJava(text),
        line ->
            nodes.stream()
                .filter(node -> node.startLine() == line)
                .max(Comparator.comparingInt(Site::endLine)));
  }

  private static List<PromiseComment> in(
      SourceText text, Map<Integer, Comment> comments, IntFunction<Optional<Site>> constructAt) {
    List<PromiseComment> found = new ArrayList<>();
    for (Comment comment : comments.values()) {
      Matcher words = WORDS.matcher(comment.content());
      if (words.find()) {
        int line = comment.isTrailing() ? comment.line() : text.lineOf(comment.nextCode(comments));
        Site scope = constructAt.apply(line).orElseGet(() -> Scopes.lines(text, line, line));
        Optional<String> word = Optional.ofNullable(words.group(1)).map(String::strip);
        found.add(new PromiseComment(text.site(comment.start(), comment.end()), word, scope));
      }
    }
    return List.copyOf(found);
  }

  /** A declaration is also meant by the lines of its annotations and of its name. */
  private static List<Site> nodes(JavaFile file) {
    List<Site> nodes = new ArrayList<>();
    for (TypeDeclaration type : file.types()) {
      addDeclarations(type, nodes);
      new TreeWalk(statement -> nodes.add(statement.site()), expression -> {}).visit(type);
    }
    return nodes;
  }

  private static void addDeclarations(TypeDeclaration type, List<Site> nodes) {
    addHead(type.site(), type.nameSite(), nodes);
    type.methods().stream()
        .filter(method -> !method.isGenerated())
        .forEach(method -> addHead(method.site(), method.nameSite(), nodes));
    type.memberTypes().forEach(member -> addDeclarations(member, nodes));
  }

  private static void addHead(Site whole, Site name, List<Site> nodes) {
    nodes.add(whole);
    for (int line = whole.startLine() + 1; line <= name.startLine(); line++) {
      nodes.add(new Site(whole.file(), line, 1, whole.endLine(), whole.endColumn()));
    }
  }

  /** Returns the guarantee that it names, if one can promise that. */
  Optional<Guarantee> guarantee() {
    return word.flatMap(Promises::guarantee);
  }

  /** Returns whether it stands on, around or inside the code of {@code flow}. */
  boolean isAbout(Flow flow) {
    return overlaps(flow.entry()) || overlaps(flow.origin().declaration());
  }

  private boolean overlaps(Site code) {
    return code.file().equals(scope.file())
        && code.startLine() <= scope.endLine()
        && scope.startLine() <= code.endLine();
  }
}
