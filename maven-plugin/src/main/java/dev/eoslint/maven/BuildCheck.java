package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ClassPathRecord;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * The check that the modules of a build share. It analyzes the build once, as soon as a module
 * needs an output that the result cache lacks.
 */
final class BuildCheck {

  private final List<ResolvedModule> modules;
  private final Outputs outputs;
  private final Set<Path> writtenReports = ConcurrentHashMap.newKeySet();
  private final Set<Path> printedReports = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean summarized = new AtomicBoolean();

  /** Creates a check of {@code modules}, which have the jars that the analysis gets. */
  BuildCheck(List<ResolvedModule> modules, Outputs outputs) {
    this.modules = List.copyOf(modules);
    this.outputs = outputs;
  }

  /**
   * Returns an output, from the cache or from the analysis.
   *
   * @throws MojoExecutionException when the settings are wrong or eoslint fails
   */
  synchronized Transcript get(GoalOutput output) throws MojoExecutionException {
    return outputs.get(output);
  }

  /** Returns whether all outputs so far came from the cache. */
  synchronized boolean isReused() {
    return outputs.areReused();
  }

  /**
   * Records the jars of each module for editors.
   *
   * @param all false to write only the records that are gone, as {@code clean} of a later module
   *     deletes its own
   */
  void recordClassPaths(boolean all) {
    modules.stream()
        .filter(module -> all || !Disk.exists(ClassPathRecord.fileIn(module.output())))
        .forEach(ClassPathRecord::write);
  }

  /**
   * Returns whether a module that writes the report {@code file} has to do so: not when another
   * module has.
   */
  boolean lacksReport(Path file) {
    return writtenReports.add(file);
  }

  /** Returns the same for a report that goes to the console too. */
  boolean lacksPrintout(Path file) {
    return printedReports.add(file);
  }

  /** Returns the same for the lines that close the run. */
  boolean lacksSummary() {
    return !summarized.getAndSet(true);
  }

  /** Frees what the analysis holds. No output can be asked for afterward. */
  synchronized void end() {
    outputs.end();
  }
}
