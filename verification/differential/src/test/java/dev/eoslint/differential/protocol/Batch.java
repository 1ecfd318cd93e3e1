package dev.eoslint.differential.protocol;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The outcomes of the programs of one seed. */
record Batch(List<Outcome> outcomes) {
  private static final int PROGRAMS_PER_COMPILATION = 50;

  static Batch of(long seed, int size, Path scratch) throws Exception {
    List<Program> programs = Stream.generate(new Generator(seed)::next).limit(size).toList();
    List<Callable<List<Outcome>>> jobs = new ArrayList<>();
    for (int start = 0; start < size; start += PROGRAMS_PER_COMPILATION) {
      List<Program> some =
          programs.subList(start, Math.min(size, start + PROGRAMS_PER_COMPILATION));
      jobs.add(() -> outcomesOf(some, scratch));
    }
    ExecutorService workers =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      List<Outcome> outcomes = new ArrayList<>();
      for (Future<List<Outcome>> job : workers.invokeAll(jobs)) {
        outcomes.addAll(job.get());
      }
      return new Batch(outcomes);
    } finally {
      workers.shutdown();
    }
  }

  private static List<Outcome> outcomesOf(List<Program> programs, Path scratch) throws Exception {
    Compilation compilation = new Compilation(programs);
    List<Outcome> outcomes = new ArrayList<>();
    for (Program program : programs) {
      outcomes.add(Outcome.of(program, compilation, scratch));
    }
    return outcomes;
  }

  List<Outcome> those(Predicate<Outcome> condition) {
    return outcomes.stream().filter(condition).toList();
  }

  /**
   * Returns the share that fails the build, of the programs that break the protocol on every run.
   */
  double recall() {
    return 1 - (double) those(Outcome::isMissed).size() / those(Outcome::alwaysBreaks).size();
  }
}
