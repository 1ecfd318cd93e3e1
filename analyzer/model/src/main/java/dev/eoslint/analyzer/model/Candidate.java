package dev.eoslint.analyzer.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A value that a key can have for a client.
 *
 * @param config the configuration that gives it
 * @param setting what sets the key; empty if a default applies
 * @param text the value if none of the doubts comes true
 * @param site where it is set, or where it is missing
 * @param source the consumer whose settings the client is assumed to get, in place of its own
 */
public record Candidate(
    ClientConfig config,
    Optional<Setting> setting,
    Optional<String> text,
    Site site,
    Set<Doubt> doubts,
    Optional<Consumer> source) {

  /** What keeps a value from being proven. */
  public enum Doubt {
    /** The settings were found by searching for the key. */
    SEARCHED_SETTINGS(Certainty.SEARCHED),
    /** The settings are those that fit the consumer best. */
    PAIRED_SETTINGS(Certainty.ASSUMED),
    /** A profile for development has another value. */
    DEVELOPMENT_PROFILE(Certainty.ASSUMED),
    /** A profile that production may activate has another value. */
    DEPLOYED_PROFILE(Certainty.ASSUMED),
    /** A named source, such as a config server, may set the key. */
    UNREAD_SOURCE(Certainty.ASSUMED),
    /** It is the default of a variable. */
    VARIABLE_DEFAULT(Certainty.ASSUMED),
    /** It is what a file for development gives a variable. */
    EXAMPLE(Certainty.ASSUMED),
    /** Settings from outside the sources are added after it. */
    OVERRIDABLE(Certainty.ASSUMED),
    /** Settings of unknown origin may have the key. */
    UNSEEN_SETTINGS(Certainty.UNKNOWN),
    /** It is only set on some paths. */
    CONDITION(Certainty.UNKNOWN),
    /** The key is set to something that could not be worked out. */
    UNKNOWN_VALUE(Certainty.UNKNOWN);

    private final Certainty certainty;

    Doubt(Certainty certainty) {
      this.certainty = certainty;
    }
  }

  /** Copies the doubts. */
  public Candidate {
    doubts = Set.copyOf(doubts);
  }

  /** Returns what the gravest of its doubts leaves. */
  public Certainty certainty() {
    return doubts.stream()
        .map(doubt -> doubt.certainty)
        .max(Comparator.naturalOrder())
        .orElse(Certainty.PROVEN);
  }

  /** Returns the text, unless it is unknown whether that holds. */
  public Optional<String> value() {
    return text.filter(any -> certainty() != Certainty.UNKNOWN);
  }

  /** Returns whether it has any of these doubts. */
  public boolean has(Doubt... some) {
    return !Collections.disjoint(doubts, List.of(some));
  }

  /** Returns the variable whose default it is. */
  public Optional<String> variable() {
    return setting
        .filter(any -> has(Doubt.VARIABLE_DEFAULT))
        .map(each -> each.value().variables().get(0));
  }
}
