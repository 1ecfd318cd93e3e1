package dev.eoslint.benchmarks.plant;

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
    return check().equals("effects");
  }

  boolean provesTransactions() {
    return this == POST_AFTER_BEGIN || this == POST_IN_CALLBACK || this == CONSTANT_ID;
  }

  /** Returns the name of its main check in a report. */
  String check() {
    return switch (this) {
      case POST_AFTER_BEGIN, POST_IN_CALLBACK, POST_IN_LISTENER -> "effects";
      case CONSTANT_ID -> "transactional-id";
      case AUTO_COMMIT_ON, AUTO_COMMIT_ADDED -> "auto-commit";
      case ISOLATION_REMOVED -> "isolation-level";
    };
  }

  boolean isReportedBy(String rule) {
    return rule.matches(
        switch (this) {
          case POST_AFTER_BEGIN, POST_IN_CALLBACK, POST_IN_LISTENER -> ".*external-effect.*";
          case CONSTANT_ID ->
              "(hardcoded|fixed)-transactional-id.*|transactional-id-(reused|shared).*";
          case AUTO_COMMIT_ON, AUTO_COMMIT_ADDED -> "auto-commit-.*";
          case ISOLATION_REMOVED -> ".*-reads?-uncommitted";
        });
  }
}
