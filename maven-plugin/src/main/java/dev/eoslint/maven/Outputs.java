package dev.eoslint.maven;

import dev.eoslint.reports.cache.Transcript;
import org.apache.maven.plugin.MojoExecutionException;

/** Gives the outputs of one check. For one thread at a time. */
interface Outputs {

  /**
   * Returns an output from the result cache, or else from the analysis, which runs at most once.
   *
   * @throws MojoExecutionException when the settings are wrong or eoslint fails
   */
  Transcript get(GoalOutput output) throws MojoExecutionException;

  /** Returns whether all outputs so far came from the cache. */
  boolean areReused();

  /** Ends the JVM of the analysis, if it has one of its own. */
  default void end() {}
}
