package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Site;
import java.util.Set;

/**
 * A place that may set a main setting in a way that is not understood.
 *
 * @param modules those that it may be meant for
 * @param onlyInTransactions whether it is of no account unless one of them is transactional
 * @param reason a sentence on what is not known
 * @param step a sentence on what settles it
 */
public record UnattachedSetting(
    MainSetting setting,
    Site site,
    Set<ApplicationModule> modules,
    boolean onlyInTransactions,
    String reason,
    String step,
    Basis basis) {

  /** What is known of its value. */
  public enum Basis {
    /** The place has one, which is not seen to reach any client. */
    UNTIED,
    /** The analysis has taken it, although it may not hold. */
    PRESUMED,
    /** The place only names a server, which may have one. */
    OUT_OF_VIEW
  }

  /** Creates a setting whose value is not seen to reach any client. */
  public UnattachedSetting(
      MainSetting setting,
      Site site,
      Set<ApplicationModule> modules,
      boolean onlyInTransactions,
      String reason,
      String step) {
    this(setting, site, modules, onlyInTransactions, reason, step, Basis.UNTIED);
  }
}
