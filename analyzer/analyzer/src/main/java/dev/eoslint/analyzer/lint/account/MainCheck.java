package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.MainSetting;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The four checks that every run accounts for. */
public enum MainCheck {
  AUTO_COMMIT,
  ISOLATION_LEVEL,
  TRANSACTIONAL_ID,
  EFFECTS;

  private static final Set<String> EFFECT_RULES =
      Set.of(
          "external-effect-in-transaction",
          "database-commit-in-transaction",
          "streams-external-effect");

  /** Returns the check that a rule carries out. */
  public static Optional<MainCheck> of(String rule) {
    return EFFECT_RULES.contains(rule)
        ? Optional.of(EFFECTS)
        : MainSetting.judgedBy(rule).map(MainCheck::of);
  }

  /** Returns the rule without which the check cannot fail. */
  String mainRule() {
    return switch (this) {
      case AUTO_COMMIT -> "auto-commit-in-transactional-loop";
      case ISOLATION_LEVEL -> "pipeline-reads-uncommitted";
      case TRANSACTIONAL_ID -> "hardcoded-transactional-id";
      case EFFECTS -> "external-effect-in-transaction";
    };
  }

  static MainCheck of(MainSetting setting) {
    return switch (setting) {
      case AUTO_COMMIT -> AUTO_COMMIT;
      case ISOLATION_LEVEL -> ISOLATION_LEVEL;
      case TRANSACTIONAL_ID -> TRANSACTIONAL_ID;
    };
  }

  /** Returns its name in reports, such as {@code auto-commit}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
