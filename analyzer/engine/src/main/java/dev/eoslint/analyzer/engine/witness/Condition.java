package dev.eoslint.analyzer.engine.witness;

import dev.eoslint.analyzer.model.Site;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One evaluation of a branch or loop condition whose outcome the interpreter could not decide, as
 * part of a recorded path. It tells which variables the condition reads and whether they come from
 * outside the program; that is computed only if a proof needs it.
 */
public final class Condition {
  private final Optional<Site> site;
  private final Supplier<Inputs> reader;
  private @Nullable Inputs inputs;

  /**
   * What a condition reads.
   *
   * @param variables the variables and fields, also through locals and getters
   * @param external whether all of it comes from outside the program, as a record's content does,
   *     so that it can have either outcome whatever the program has done
   */
  public record Inputs(Set<String> variables, boolean external) {}

  public Condition(Site site, Supplier<Inputs> reader) {
    this(Optional.of(site), reader);
  }

  private Condition(Optional<Site> site, Supplier<Inputs> reader) {
    this.site = site;
    this.reader = reader;
  }

  /** Returns a choice that no expression makes, such as which implementation a call runs. */
  public static Condition hidden() {
    return new Condition(Optional.empty(), () -> new Inputs(Set.of(), false));
  }

  boolean isExternal() {
    return inputs().external();
  }

  public boolean reads(Set<String> variables) {
    return !Collections.disjoint(inputs().variables(), variables);
  }

  /** Returns whether it tests one of {@code variables}, and not just data from outside. */
  public boolean readsOwnState(Set<String> variables) {
    return !isExternal() && reads(variables);
  }

  /** Returns whether the outcome of one may decide the other. */
  boolean mayCorrelate(Condition other) {
    return reads(other.inputs().variables());
  }

  boolean isSameCode(Condition other) {
    return site.isPresent() && site.equals(other.site);
  }

  private Inputs inputs() {
    if (inputs == null) {
      inputs = reader.get();
    }
    return inputs;
  }
}
