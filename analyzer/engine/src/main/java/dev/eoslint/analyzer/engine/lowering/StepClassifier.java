package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The callback through which {@link Lowering} learns what code means for Kafka delivery, which the
 * engine itself does not know. It says which calls are steps (polls, sends, commits, writes), what
 * framework proxies do around a method, and which loop is the poll loop.
 */
public interface StepClassifier {
  /** Returns the step that a call is. It may be asked more than once for the same call. */
  Optional<Step> stepAt(Site site, List<CallStep> path);

  /**
   * Returns the step that the implicit close of a resource is.
   *
   * @param site the body of the {@code try}, which all its resources share
   * @param type the qualified name of the resource's type; empty if it is not known
   */
  Optional<Step> closeOf(Site site, List<CallStep> path, String type);

  /**
   * Returns what proxies do around a method, outermost first.
   *
   * @param frame the one that it ran in
   * @param lower lowers a recovery method under the same path
   */
  List<AroundAdvice> around(
      MethodSymbol method, Frame frame, Function<MethodSymbol, Routine> lower);

  /** Returns what a library does around code that it ran with the scopes {@code added}. */
  List<AroundAdvice> within(Site call, List<Frame.EnclosingScope> added);

  /** Returns the loop statement that polls. */
  Optional<Site> pollLoop();

  /** Returns whether a loop statement is another pipeline, which has a program of its own. */
  boolean isOtherPipeline(Site loop);
}
