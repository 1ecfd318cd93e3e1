package dev.eoslint.analyzer.source;

/** Is told how far a run is. Calls come from several threads. */
public interface Progress {

  /** Ignores all calls. */
  Progress NONE = new Progress() {};

  /** Further modules are about to be analyzed. A run can schedule several batches. */
  default void modulesScheduled(int count) {}

  /** One of the scheduled modules is done. */
  default void moduleAnalyzed() {}
}
