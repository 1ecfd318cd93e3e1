package dev.eoslint.analyzer.frontend.java.parse;

import dev.eoslint.analyzer.frontend.java.scan.JavaScan;
import dev.eoslint.analyzer.frontend.java.scan.JavaScanner;
import dev.eoslint.analyzer.frontend.java.scan.Outline;
import dev.eoslint.analyzer.frontend.java.scan.ParserGuard;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.ir.DeferredStatements;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The parsing of one file, at once or piece by piece.
 *
 * <p>The parser sees excerpts. Only where it finds fault with one does it get the file as it is
 * written, so that its messages name the lines and columns that users see.
 */
final class FileParsing {

  private final SourceText text;
  private final ParserLanes lanes;
  private final Consumer<Notice> later;
  private boolean toldOfError;
  private boolean givenUp;

  /**
   * Prepares the parsing.
   *
   * @param later takes what is wrong with bodies that are parsed after the rest
   */
  FileParsing(SourceText text, ParserLanes lanes, Consumer<Notice> later) {
    this.text = text;
    this.lanes = lanes;
    this.later = later;
  }

  /** Parses the file but for the bodies that can wait until somebody looks at them. */
  ParsedJava parse(Predicate<Span> canWait) {
    Tokens tokens = Tokens.of(text);
    JavaScan scan = JavaScanner.scan(tokens);
    Optional<String> refusal = ParserGuard.refuses(scan);
    if (refusal.isPresent()) {
      return nothing(refusal.get());
    }
    return lanes.run(
        () -> scan.imbalance().isPresent() ? verbatim() : excerpted(tokens, canWait),
        this::nothing);
  }

  private ParsedJava excerpted(Tokens tokens, Predicate<Span> canWait) {
    Outline outline = Outline.of(tokens);
    Preamble preamble = outline.preamble();
    List<Span> waiting = outline.bodies().stream().filter(canWait).toList();
    Map<Span, List<Statement>> leftOut = new HashMap<>();
    for (Span span : waiting) {
      String written = text.content().substring(span.start(), span.end());
      leftOut.put(span, new DeferredStatements(written, () -> body(span, preamble.imports())));
    }
    ParsedJava parsed =
        JavaSyntax.file(Excerpt.of(tokens, preamble.end(), waiting), preamble, leftOut);
    return parsed.notices().isEmpty() ? parsed : verbatim();
  }

  private ParsedJava verbatim() {
    return JavaSyntax.file(Excerpt.verbatim(text), Preamble.NONE, Map.of());
  }

  /** After one body has missed the deadline, the others do not get it anew. */
  private Optional<List<Statement>> body(Span span, List<JavaFile.Import> imports) {
    if (givenUp) {
      return Optional.empty();
    }
    Excerpt excerpt = Excerpt.of(Tokens.of(text, span), 0, List.of());
    Optional<List<Statement>> body =
        lanes.run(() -> JavaSyntax.body(excerpt, imports), this::noBody);
    if (body.isEmpty() && !givenUp && !toldOfError) {
      toldOfError = true;
      lanes.run(this::verbatim, this::nothing).notices().forEach(later);
    }
    return body;
  }

  private Optional<List<Statement>> noBody(String reason) {
    nothing(reason).notices().forEach(later);
    return Optional.empty();
  }

  private ParsedJava nothing(String reason) {
    givenUp = true;
    return new ParsedJava(
        new JavaFile(text.path(), "", List.of(), List.of()),
        List.of(new Notice(Notice.Level.INCOMPLETE, Site.startOf(text.path()), reason)));
  }
}
