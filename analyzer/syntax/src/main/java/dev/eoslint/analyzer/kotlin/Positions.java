package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.library.kotlin.Anchor;
import dev.eoslint.analyzer.library.kotlin.Origin;
import dev.eoslint.analyzer.library.kotlin.Translation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Kotlin for each range of one translated class. Line numbers give the line of each call,
 * and its name gives the column.
 */
final class Positions {
  private static final Pattern WORD =
      Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|[\\p{L}_$][\\p{L}\\p{N}_$]*+");

  private static final Pattern STAND_IN =
      Pattern.compile("\\b(?:CompletableFuture|\\w*BlockingQueue|Thread|Supplier)\\.(\\w+)");

  /** The decompiler gives the head of a block no line number of its own. */
  private static final Pattern HEAD = Pattern.compile("(?:} )?(catch|finally|try|for|while)\\b");

  private final SourceText java;
  private final KotlinText own;
  private final Function<String, Optional<KotlinText>> project;
  private final NavigableMap<Integer, List<Anchor>> anchors;
  private final DeclarationPositions declarations;

  /**
   * Prepares the search.
   *
   * @param project gives the other files of the project, by the paths that source maps have
   */
  Positions(
      Translation translation, KotlinText own, Function<String, Optional<KotlinText>> project) {
    this.java = new SourceText(own.text().path(), translation.java());
    this.own = own;
    this.project = project;
    this.anchors =
        translation.anchors().stream()
            .collect(Collectors.groupingBy(Anchor::javaLine, TreeMap::new, Collectors.toList()));
    this.declarations = new DeclarationPositions(java, own, this::anchorsIn);
  }

  Site of(Site site) {
    Site inJava =
        new Site(
            java.path(), site.startLine(), site.startColumn(), site.endLine(), site.endColumn());
    return declarations
        .of(inJava)
        .or(() -> ofCode(inJava))
        .orElseGet(() -> declarations.around(inJava));
  }

  /**
   * Gives the calls of the JDK that stand for Kotlin's functions at a site their names back, as
   * {@code launch}.
   */
  String withKotlinCalls(Site site, String text) {
    return STAND_IN
        .matcher(text)
        .replaceAll(call ->
            Matcher.quoteReplacement(
                anchorsIn(site).stream()
                    .filter(anchor ->
                        anchor.javaWord().equals(call.group(1))
                            && !anchor.kotlinWord().equals(anchor.javaWord()))
                    .map(Anchor::kotlinWord)
                    .findFirst()
                    .orElse(call.group())));
  }

  private List<Anchor> anchorsIn(Site site) {
    return anchors.subMap(site.startLine(), true, site.endLine(), true).values().stream()
        .flatMap(List::stream)
        .toList();
  }

  private Optional<Site> ofCode(Site site) {
    int start = java.offset(site.startLine(), site.startColumn());
    int end = java.offset(site.endLine(), site.endColumn());
    String code = java.content().substring(start, end);
    List<Anchor> named = namedIn(start, end);
    boolean block = HEAD.matcher(code).lookingAt() || code.startsWith("{") || code.endsWith("}");
    List<Anchor> all = block || named.isEmpty() ? anchorsIn(site) : named;
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Lines lines = new Lines(all.get(0).origin());
    List<Anchor> visible = all.stream().filter(anchor -> lines.of(anchor).isPresent()).toList();
    Site whole =
        lines.span(block ? visible : Stream.concat(visible.stream(), anchorsInside(site)).toList());
    if (block) {
      return Optional.of(whole);
    }
    List<MatchResult> found =
        named.isEmpty()
            ? lines.find(code, whole.startLine()).stream().toList()
            : visible.stream()
                .flatMap(anchor ->
                    lines.find(anchor.kotlinWord(), lines.of(anchor).orElseThrow()).stream())
                .toList();
    if (found.isEmpty()) {
      return Optional.of(whole);
    }
    Site words =
        lines.file.expressionAround(
            found.stream().mapToInt(MatchResult::start).min().orElseThrow(),
            found.stream().mapToInt(MatchResult::end).max().orElseThrow());
    return Optional.of(whole.endLine() > words.endLine() ? words.through(whole) : words);
  }

  /** Returns the anchors of the lambdas in an expression of several lines. */
  private Stream<Anchor> anchorsInside(Site site) {
    return anchorsIn(site).stream()
        .filter(
            anchor -> anchor.javaLine() > site.startLine() && anchor.javaLine() < site.endLine());
  }

  /**
   * Returns the anchor of each word in a range that has one. The n-th word of a line gets the n-th
   * anchor.
   */
  private List<Anchor> namedIn(int start, int end) {
    List<Anchor> named = new ArrayList<>();
    Map<List<Object>, Integer> seen = new HashMap<>();
    int lineStart = java.offset(java.lineOf(start), 1);
    for (MatchResult word :
        WORD.matcher(java.content()).region(lineStart, end).results().toList()) {
      int line = java.lineOf(word.start());
      List<Anchor> candidates =
          anchors.getOrDefault(line, List.of()).stream()
              .filter(anchor -> anchor.javaWord().equals(word.group()))
              .toList();
      int index = seen.merge(List.of(line, word.group()), 1, Integer::sum) - 1;
      if (word.start() >= start && !candidates.isEmpty()) {
        named.add(candidates.get(Math.min(index, candidates.size() - 1)));
      }
    }
    return named;
  }

  /**
   * The lines of one Kotlin file. Code from an inline function of the project stands in that
   * function, and code from one of a library at its call.
   */
  private final class Lines {
    private final Origin first;
    private final boolean inlined;
    private final KotlinText file;

    Lines(Origin first) {
      Optional<KotlinText> definition = project.apply(first.file());
      this.first = first;
      this.inlined = definition.isPresent();
      this.file = definition.orElse(own);
    }

    OptionalInt of(Anchor anchor) {
      Origin origin = anchor.origin();
      if (!inlined) {
        return OptionalInt.of(origin.callLine());
      }
      return origin.file().equals(first.file()) && origin.callLine() == first.callLine()
          ? OptionalInt.of(origin.line())
          : OptionalInt.empty();
    }

    /** Returns the code on the lines of some anchors, without the space and comments around it. */
    Site span(List<Anchor> some) {
      IntSummaryStatistics numbers =
          some.stream().flatMapToInt(anchor -> of(anchor).stream()).summaryStatistics();
      SourceText text = file.text();
      int start = text.offset(numbers.getMin(), 1);
      int end = text.offset(numbers.getMax(), text.line(numbers.getMax()).length() + 1);
      String code = file.code().substring(start, Math.max(start, end));
      int indent = code.length() - code.replaceFirst("^\\s*+(}[ .]?)?", "").length();
      return text.site(start + indent, start + Math.max(indent, code.stripTrailing().length()));
    }

    Optional<MatchResult> find(String word, int line) {
      SourceText text = file.text();
      int start = text.offset(line, 1);
      int end = text.offset(line, text.line(line).length() + 1);
      return spellings(word)
          .flatMap(spelling ->
              spelling
                  .matcher(word.startsWith("\"") ? text.content() : file.code())
                  .region(start, end)
                  .results()
                  .limit(1))
          .findFirst();
    }
  }

  /**
   * Kotlin writes an accessor as a property, and has the name of a constant where the class has its
   * value.
   */
  private static Stream<Pattern> spellings(String word) {
    if (word.isEmpty()) {
      return Stream.empty();
    } else if (word.startsWith("\"")) {
      return Stream.of(
          Pattern.compile(Pattern.quote(word)),
          Pattern.compile("(?i)\\b" + word.replace("\"", "").replaceAll("\\W", "_") + "\\w*+"));
    }
    return Stream.concat(Stream.of(word), BeanProperties.ofAccessor(word).stream())
        .map(name ->
            Pattern.compile(
                "(?<!\\w)" + Pattern.quote(name.replaceFirst("(?<=.)[-$].*", "")) + "(?!\\w)"));
  }
}
