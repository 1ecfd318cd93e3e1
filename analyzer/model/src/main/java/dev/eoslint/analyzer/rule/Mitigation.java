package dev.eoslint.analyzer.rule;

/**
 * Why a true problem may not be worth a failed build. The run makes a warning with a mitigation an
 * info, unless its pipeline is transactional or carries a promise. An error stays an error. Later
 * releases may add more.
 */
public enum Mitigation {
  /** The author chose weaker delivery, as with {@code acks=0} or a handler that continues. */
  DELIBERATE,
  /**
   * Only {@link dev.eoslint.analyzer.model.SideWork} is at stake. This does not count in a
   * consuming pipeline whose purpose that work is.
   */
  SIDE_WORK,
  /** The file or profile is for local use or tests. This counts in every pipeline. */
  LOCAL_USE,
  /** Most services live with it. This counts in every pipeline that carries no promise. */
  NOT_PROMISED
}
