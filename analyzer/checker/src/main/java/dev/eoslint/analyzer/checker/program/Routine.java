package dev.eoslint.analyzer.checker.program;

import dev.eoslint.analyzer.model.Site;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A method, constructor or lambda in the form that the model checker executes, with its parameters,
 * its body and the proxies around it. There is one for each calling context.
 */
public final class Routine {
  private final Site site;
  private final String owner;
  private final String name;
  private final List<String> parameters;
  private final boolean spreads;
  private Op body = Op.NOTHING;
  private List<AroundAdvice> advice = List.of();
  private boolean active = true;
  private boolean polls;
  private boolean transition;
  private @Nullable Outline outline;

  /**
   * Creates a routine whose body follows, so that the body can call it.
   *
   * @param site the name of the method, or the lambda
   * @param owner the qualified name of its class
   * @param name empty for a lambda
   * @param spreads whether it is a method reference: its body is one {@link Op.Invoke} or {@link
   *     Op.Call}, from whose arguments the parameters that the caller does not pass are left out
   */
  public Routine(Site site, String owner, String name, List<String> parameters, boolean spreads) {
    this.site = site;
    this.owner = owner;
    this.name = name;
    this.parameters = List.copyOf(parameters);
    this.spreads = spreads;
  }

  /**
   * Completes it. Its value is that of the exit {@link Op#RETURN}, or else that of the body.
   *
   * @param around what proxies do around it, outermost first
   * @param isActive see {@link #isActive}
   * @param leadsToPoll whether it, or what it calls, holds the poll of the pipeline
   */
  public void define(Op code, List<AroundAdvice> around, boolean isActive, boolean leadsToPoll) {
    body = code;
    advice = List.copyOf(around);
    active = isActive;
    polls = leadsToPoll;
  }

  public void markTransition() {
    transition = true;
  }

  /**
   * Returns whether it is a short method that branches and sets a field that it reads, as an
   * entity's {@code cancel()} does. On a loaded entity, all its branches are searched.
   */
  public boolean isTransition() {
    return transition;
  }

  public void outlineAs(Outline opaque) {
    outline = opaque;
  }

  /** Returns what can run in place of its body; {@code null} if the body bears on delivery. */
  public @Nullable Outline outline() {
    return outline;
  }

  public Site site() {
    return site;
  }

  public String owner() {
    return owner;
  }

  public String name() {
    return name;
  }

  public List<String> parameters() {
    return parameters;
  }

  public boolean spreads() {
    return spreads;
  }

  public Op body() {
    return body;
  }

  public boolean polls() {
    return polls;
  }

  public List<AroundAdvice> advice() {
    return advice;
  }

  /**
   * Returns whether it, or what it calls, has a step other than {@link Step.Parse}, makes an
   * offset, ends the process, or uses threads, futures or reactive chains. Only the branches of
   * active routines are searched.
   */
  public boolean isActive() {
    return active;
  }
}
