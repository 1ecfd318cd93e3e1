package dev.eoslint.analyzer.model;

/**
 * What has first made the settings of a client incomplete.
 *
 * @param site the expression whose result or effect is not known
 * @param merged whether all that is unknown are maps that the code merges into settings of its own,
 *     as in {@code props.putAll(overrides)}
 */
public record UnseenInput(Site site, boolean merged) {
  /** Returns an input that can do anything to the settings, such as a file or a library. */
  public static UnseenInput at(Site site) {
    return new UnseenInput(site, false);
  }
}
