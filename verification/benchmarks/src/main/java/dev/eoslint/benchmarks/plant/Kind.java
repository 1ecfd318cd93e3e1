package dev.eoslint.benchmarks.plant;

import dev.eoslint.benchmarks.report.MainCheck;
import java.util.Locale;

/** A kind of planted mistake. */
enum Kind {
  POST_AFTER_BEGIN,
  POST_IN_CALLBACK,
  POST_IN_LISTENER,
  CONSTANT_ID,
  AUTO_COMMIT_ON,
  AUTO_COMMIT_ADDED,
  ISOLATION_REMOVED;

  static Kind of(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean isPost() {
    return check() == MainCheck.EFFECTS;
  }

  boolean provesTransactions() {
    return this == POST_AFTER_BEGIN || this == POST_IN_CALLBACK || this == CONSTANT_ID;
  }

  MainCheck check() {
    return switch (this) {
      case POST_AFTER_BEGIN, POST_IN_CALLBACK, POST_IN_LISTENER -> MainCheck.EFFECTS;
      case CONSTANT_ID -> MainCheck.TRANSACTIONAL_ID;
      case AUTO_COMMIT_ON, AUTO_COMMIT_ADDED -> MainCheck.AUTO_COMMIT;
      case ISOLATION_REMOVED -> MainCheck.ISOLATION_LEVEL;
    };
  }
}
