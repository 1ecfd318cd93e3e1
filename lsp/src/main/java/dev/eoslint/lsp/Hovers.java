package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.RuleGroup;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.FixCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;

/**
 * Shows the code of a finding's fix, and explains its rule, and a rule or group that a suppression
 * or the settings file names.
 */
final class Hovers {

  private static final List<String> SECTIONS = List.of("Why it matters", "When to ignore it");
  private static final Pattern WORD = Pattern.compile("[a-z0-9-]+");

  private final RuleCatalogue catalogue;
  private final Documents documents;
  private final String markupKind;

  Hovers(RuleCatalogue catalogue, Documents documents, String markupKind) {
    this.catalogue = catalogue;
    this.documents = documents;
    this.markupKind = markupKind;
  }

  Optional<Hover> at(Path file, Position position, Analyses analyses) {
    List<Marker> markers =
        analyses.of(file).stream()
            .flatMap(findings -> findings.in(file, documents).stream())
            .filter(marker -> marker.meets(new Range(position, position)))
            .toList();
    Stream<String> fixes =
        markers.stream()
            .flatMap(Marker::snippets)
            .distinct()
            .map(snippet -> "**Fix**\n\n" + FixCode.fenced(snippet));
    Stream<String> rules =
        Stream.concat(markers.stream().map(Marker::code), nameAt(file, position).stream())
            .distinct()
            .flatMap(name ->
                catalogue
                    .find(name)
                    .map(Hovers::explanation)
                    .or(() -> catalogue.findGroup(name).map(Hovers::members))
                    .stream());
    String text = Stream.concat(fixes, rules).collect(Collectors.joining("\n\n---\n\n"));
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(new Hover(new MarkupContent(markupKind, text)));
  }

  private Optional<String> nameAt(Path file, Position position) {
    int column = position.getCharacter();
    return documents
        .at(file)
        .map(document -> document.buffer().line(position.getLine() + 1))
        .filter(line ->
            line.contains("eoslint:") || SettingsFile.SPELLINGS.contains(FileNames.name(file)))
        .flatMap(line ->
            WORD.matcher(line)
                .results()
                .filter(word -> word.start() <= column && column <= word.end())
                .map(MatchResult::group)
                .findFirst());
  }

  private static String members(RuleGroup group) {
    return "**%s** (the group `%s`)\n".formatted(group.title(), group.name())
        + group.rules().stream()
            .map(rule -> "\n- `%s`: %s".formatted(rule.name(), rule.title()))
            .collect(Collectors.joining());
  }

  /** The examples of a page are whole files, too long for a pop-up. */
  private static String explanation(RuleDescription rule) {
    StringBuilder text =
        new StringBuilder(
            "**%s** (`%s`)\n\n%s\n\n".formatted(rule.title(), rule.name(), rule.summary()));
    for (String section : rule.page().text().split("(?m)^## ")) {
      String[] headingAndBody = section.split("\n", 2);
      if (SECTIONS.contains(headingAndBody[0])) {
        text.append("**%s**\n\n%s\n\n".formatted(headingAndBody[0], headingAndBody[1].strip()));
      }
    }
    return text.append("Example and fix: `eoslint explain %s`".formatted(rule.name())).toString();
  }
}
