package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a finding offers besides the text of its fix. It has no part in fingerprints, baselines or
 * suppressions.
 *
 * @param snippet the fix as code; empty if the text says it all
 * @param cause what it shares with the findings that the same change settles, which reports for
 *     people print as one message
 * @param place its part in the review of a listener, which takes the place of the cause there
 */
public record FixDetails(
    Optional<Snippet> snippet, Optional<Cause> cause, Optional<OpenPlace> place) {
  public static final FixDetails NONE = new FixDetails(Optional.empty(), Optional.empty());

  /** Creates details that are no part of a listener's review. */
  public FixDetails(Optional<Snippet> snippet, Optional<Cause> cause) {
    this(snippet, cause, Optional.empty());
  }

  /** Returns these details as a part of a listener's review. */
  public FixDetails at(OpenPlace open) {
    return new FixDetails(snippet, cause, Optional.of(open));
  }

  /**
   * Code to paste, with a name in angle brackets where only the user knows the value.
   *
   * @param language its name on a Markdown fence, such as {@code java}
   * @param text its lines, without a common indentation or a final line feed
   * @param inbox the class that it calls, which the command {@code add-inbox} writes
   */
  public record Snippet(String language, String text, Optional<InboxClass> inbox) {
    public Snippet(String language, String text) {
      this(language, text, Optional.empty());
    }

    Snippet calling(Optional<InboxClass> type) {
      return new Snippet(language, text, type);
    }

    Snippet mapLines(UnaryOperator<String> change) {
      return new Snippet(
          language, text.lines().map(change).collect(Collectors.joining("\n")), inbox);
    }

    public static Snippet java(String text) {
      return new Snippet("java", text.stripTrailing());
    }
  }

  /**
   * The one thing to change for several findings.
   *
   * @param site where to change it
   * @param message a sentence that names it, and heads the places of those findings
   */
  public record Cause(Site site, String message) {
    Cause mapText(UnaryOperator<String> change) {
      return new Cause(site, change.apply(message));
    }
  }

  /** Returns these details with each line of their texts changed, as for masking secrets. */
  public FixDetails mapTexts(UnaryOperator<String> change) {
    return new FixDetails(
        snippet.map(code -> code.mapLines(change)),
        cause.map(shared -> shared.mapText(change)),
        place.map(open -> open.mapTexts(change)));
  }
}
