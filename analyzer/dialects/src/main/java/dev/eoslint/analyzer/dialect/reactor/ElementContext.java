package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * What travels with an element, whichever thread handles it. Code that an operator runs for the
 * element has it among its scopes.
 *
 * @param observer who follows the source of the element
 * @param scopes what the code runs in, outermost first
 * @param merge the operator that handles several elements at once here
 * @param reorderedBy the operator because of which the element may have overtaken an earlier one
 * @param asynchronous whether it has changed threads since the innermost operator took it
 * @param partition whether it is a group whose order relative to other groups does not matter
 */
public record ElementContext(
    Optional<ChainObserver> observer,
    List<Frame.EnclosingScope> scopes,
    Optional<Site> merge,
    Optional<Site> reorderedBy,
    boolean asynchronous,
    boolean partition)
    implements Frame.EnclosingScope {

  /** Returns the context of the elements that a source emits in order. */
  public static ElementContext of(
      Optional<ChainObserver> observer, List<Frame.EnclosingScope> scopes) {
    return new ElementContext(
        observer, List.copyOf(scopes), Optional.empty(), Optional.empty(), false, false);
  }

  /** Returns the context of the element for which the code of {@code frame} runs. */
  public static Optional<ElementContext> around(Frame frame) {
    return frame.innermost(ElementContext.class);
  }

  public ElementContext withScopes(List<Frame.EnclosingScope> others) {
    return new ElementContext(
        observer, List.copyOf(others), merge, reorderedBy, asynchronous, partition);
  }

  ElementContext onAnotherThread() {
    return new ElementContext(
        observer, scopes, merge, reorderedBy.or(() -> merge), true, partition);
  }

  ElementContext asPartition() {
    return new ElementContext(observer, scopes, merge, reorderedBy, asynchronous, true);
  }

  /**
   * Returns the context in the publisher that an operator subscribes to for this element.
   *
   * @param concurrent the operator, if it does not wait for that of the element before
   */
  ElementContext entering(Optional<Site> concurrent) {
    return new ElementContext(
        observer,
        scopes,
        concurrent.filter(any -> !partition).or(() -> merge),
        reorderedBy,
        false,
        false);
  }

  /**
   * Returns this context back in the chain that was left at {@code outer}.
   *
   * @param ordered whether the operator restores the order of the elements
   */
  ElementContext leaving(ElementContext outer, boolean ordered) {
    ElementContext back =
        new ElementContext(
            observer,
            scopes,
            outer.merge,
            ordered ? outer.reorderedBy : reorderedBy,
            outer.asynchronous,
            false);
    return asynchronous ? back.onAnotherThread() : back;
  }

  /** Returns {@code frame} inside this context. */
  Frame enclose(Frame frame) {
    Frame inner = frame;
    for (Frame.EnclosingScope scope : scopes) {
      inner = inner.scopes().contains(scope) ? inner : inner.inScope(scope);
    }
    return inner.inScope(this);
  }
}
