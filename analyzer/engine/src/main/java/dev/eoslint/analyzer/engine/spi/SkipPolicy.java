package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.Frame;

/** Tells the interpreter where it may skip a call that repeats an earlier one. */
public interface SkipPolicy {

  /** Skips nothing. */
  SkipPolicy NEVER =
      new SkipPolicy() {
        @Override
        public boolean allows(Frame caller) {
          return false;
        }

        @Override
        public void skipped() {}

        @Override
        public boolean isUneventful() {
          return false;
        }
      };

  /** Returns whether the calls that {@code caller} makes may be skipped. */
  boolean allows(Frame caller);

  /** Says that the current execution has skipped a call. */
  void skipped();

  /**
   * Returns whether the current execution has so far done nothing that makes all its calls matter.
   * Only then may it skip calls, or later executions skip its calls.
   */
  boolean isUneventful();
}
