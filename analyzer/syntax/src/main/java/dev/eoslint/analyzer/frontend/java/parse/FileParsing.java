package dev.eoslint.analyzer.frontend.java.parse;

import dev.eoslint.analyzer.frontend.java.scan.JavaScan;
import dev.eoslint.analyzer.frontend.java.scan.JavaScanner;
import dev.eoslint.analyzer.frontend.java.scan.Outline;
import dev.eoslint.analyzer.frontend.java.scan.ParserGuard;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.frontend.java.scan.UnicodeEscapes;
import dev.eoslint.analyzer.frontend.java.sketch.Fragment;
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
 * Parses one file, and defers the method bodies that may never be needed.
 *
 * @param assumed imports that count as if the file had them
 * @param later receives the syntax errors of deferred bodies
 */
record FileParsing(SourceText text, List<JavaFile.Import> assumed, Consumer<Notice> later) {

  ParsedJava parse(Predicate<Span> canWait) {
    Tokens tokens = Tokens.of(text);
    JavaScan scan = JavaScanner.scan(tokens);
    Optional<String> refusal = ParserGuard.refuses(scan);
    if (refusal.isPresent()) {
      return new ParsedJava(
          new JavaFile(text.path(), "", List.of(), List.of()),
          List.of(new Notice(Notice.Level.INCOMPLETE, Site.startOf(text.path()), refusal.get())));
    }
    if (scan.imbalance().isPresent()) {
      return new JavaSyntax(tokens, Preamble.NONE.with(assumed)).verbatim();
    }
    Outline outline = Outline.of(tokens);
    Preamble preamble = outline.preamble().with(assumed);
    Optional<ParsedJava> fragment = fragment(tokens, outline, preamble);
    if (fragment.isPresent()) {
      return fragment.get();
    }
    Map<Span, List<Statement>> deferred = new HashMap<>();
    for (Span span : outline.bodies()) {
      if (canWait.test(span)) {
        String code = UnicodeEscapes.translate(text.content(), span).text();
        deferred.put(span, new DeferredStatements(code, () -> body(span, preamble)));
      }
    }
    return new JavaSyntax(tokens, preamble).file(deferred);
  }

  private Optional<List<Statement>> body(Span span, Preamble preamble) {
    return new JavaSyntax(Tokens.of(text, span), preamble).body(later);
  }

  /** Beside the file's own class, or a class that is broken, stray code is a syntax error. */
  private Optional<ParsedJava> fragment(Tokens tokens, Outline outline, Preamble preamble) {
    String name = JavaSyntax.classNameOf(text.path());
    if (name.equals("module-info")
        || name.equals("package-info")
        || outline.types().stream().anyMatch(type -> type.name().equals(name))) {
      return Optional.empty();
    }
    return Fragment.of(tokens, preamble.end())
        .map(new JavaSyntax(tokens, preamble)::fragment)
        .filter(parsed -> parsed.notices().isEmpty() || outline.types().isEmpty());
  }
}
