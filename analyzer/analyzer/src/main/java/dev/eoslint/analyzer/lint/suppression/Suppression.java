package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A comment or annotation that silences rules.
 *
 * @param site where it is written
 * @param rules the rules that it names
 * @param reason why, in the user's words; empty when there is none
 * @param form how it is written
 * @param scope what it silences: findings that start in this range
 */
public record Suppression(Site site, List<RuleName> rules, String reason, Form form, Site scope) {

  /** What users write before a reason that holds for all places with the same cause. */
  public static final String ALL_USES = "all uses:";

  /** What a reason at a listener starts with, around the marks of the places that were reviewed. */
  public static final String PLACES = "places(%s):";

  private static final Pattern FOR_PLACES = Pattern.compile("(?d)places\\(([0-9a-z, ]*+)\\):(.*)");

  private static final Pattern FOR_ALL_USES = Pattern.compile(ALL_USES + "(?d)(.*)");

  /** How a suppression is written. */
  public enum Form {
    /** A comment, which must give a reason. */
    COMMENT,
    /** An annotation, which has no room for a reason and need not give one. */
    ANNOTATION
  }

  /** Returns whether it is about {@code finding}. */
  public boolean covers(Finding finding) {
    return accepts(finding.rule()) && scope.contains(Scopes.start(finding.site()));
  }

  /**
   * Returns whether it is a comment at the top of its file, where an XML declaration or a shebang
   * may come first.
   */
  public boolean isAtTop() {
    return form == Form.COMMENT && site.startLine() <= 2;
  }

  /** Returns what follows {@link #ALL_USES}, if the user has begun the reason with that. */
  public Optional<String> reasonForAllUses() {
    return Optional.of(FOR_ALL_USES.matcher(reason))
        .filter(Matcher::matches)
        .map(words -> words.group(1));
  }

  /** Returns the marks of the places that it lists; empty if it is an ordinary suppression. */
  public Optional<List<String>> places() {
    return Optional.of(FOR_PLACES.matcher(reason))
        .filter(Matcher::matches)
        .map(words -> List.of(words.group(1).split("[, ]+")));
  }

  /** Returns the reason without a list of places. */
  public String ownWords() {
    Matcher words = FOR_PLACES.matcher(reason);
    return words.matches() ? words.group(2).strip() : reason;
  }

  /** Returns this suppression with the rules that each of its names stands for. */
  public Suppression resolved(Function<String, List<String>> rulesNamed) {
    List<RuleName> names =
        rules.stream()
            .map(each -> new RuleName(each.name(), each.site(), rulesNamed.apply(each.name())))
            .toList();
    return new Suppression(site, names, reason, form, scope);
  }

  private boolean accepts(String rule) {
    return rules.stream().anyMatch(named -> named.accepts(rule));
  }
}
