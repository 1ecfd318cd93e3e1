package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a {@link Recording} for one call site in one calling context, accumulated over all
 * its evaluations: the project methods that the call entered, or the library type that it went to
 * and the callbacks that ran.
 */
public final class Visit {
  /**
   * Code that a library or the call of a function value ran.
   *
   * @param added the scopes that were opened around it, without those of its own proxy
   */
  public record Run(Recording.Root code, List<Frame.EnclosingScope> added, boolean elsewhere) {}

  private final Site site;
  private final String name;
  private final Frame frame;
  private final Recording.@Nullable Root thread;
  final List<Recording.Root> entered = new ArrayList<>(1);
  final List<MethodSymbol> again = new ArrayList<>();
  final List<Run> ran = new ArrayList<>();
  String type = "";
  boolean onObject;

  Visit(Site site, String name, Frame frame, Recording.@Nullable Root thread) {
    this.site = site;
    this.name = name;
    this.frame = frame;
    this.thread = thread;
  }

  public Site site() {
    return site;
  }

  String name() {
    return name;
  }

  public Frame frame() {
    return frame;
  }

  Optional<Recording.Root> thread() {
    return Optional.ofNullable(thread);
  }

  /** Returns the project methods that were followed to their end; none if it was not followed. */
  public List<Recording.Root> entered() {
    return Collections.unmodifiableList(entered);
  }

  /** Returns the project methods that were not entered because they were running already. */
  public List<MethodSymbol> calledAgain() {
    return Collections.unmodifiableList(again);
  }

  public List<Run> ran() {
    return Collections.unmodifiableList(ran);
  }

  /** Returns the type on which a call was not followed; empty if it is not known. */
  public String type() {
    return type;
  }

  /** Returns whether a call that was not followed had a receiver. */
  public boolean isOnObject() {
    return onObject;
  }
}
