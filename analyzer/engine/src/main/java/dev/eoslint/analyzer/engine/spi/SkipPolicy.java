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

        @Override
        public boolean staysUneventful(Frame caller) {
          return false;
        }
      };

  /** Returns whether the calls that {@code caller} makes may be skipped. */
  boolean allows(Frame caller);

  /** Says that the current execution has skipped a call. */
  void skipped();

  /**
   * Returns whether the current execution has so far done nothing that makes all its calls matter.
   * Only then may later executions skip its calls.
   */
  boolean isUneventful();

  /**
   * Returns whether the same is likely to hold for the rest of the execution, which has got to
   * {@code caller}. Only then may it skip calls.
   */
  boolean staysUneventful(Frame caller);
}
