package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts the steps of a run, through its restarts, and says where its faults strike. */
final class Script {

  private static final int MOST_STEPS = 3000;

  /** More than Spring's 10 deliveries with 3 attempts each. It ends endless retries. */
  private static final int LONGEST_OUTAGE = 31;

  /** The ids and amounts of a refund and a charge in the middle of the first poll. */
  private static final Pattern OUTAGE_EVENTS =
      Pattern.compile(
          Event.ALL.subList(1, 3).stream()
              .map(event -> event.id() + "|" + Math.abs(event.amount()))
              .collect(Collectors.joining("|", "\\b(", ")\\b")));

  private final Fault fault;
  private final Fault second;
  private final List<Fault> possible = new ArrayList<>();
  private final Map<String, Set<String>> places = new HashMap<>();
  private int steps;
  private int failures;
  private boolean outage;
  private final Set<String> sendsAside = new TreeSet<>();

  Script(Fault fault) {
    this(fault, Fault.NONE);
  }

  Script(Fault fault, Fault second) {
    this.fault = fault;
    this.second = second;
  }

  /** Takes a step that can go wrong in these ways, and returns the way in which it does. */
  Fault.Kind step(String call, List<Fault.Kind> kinds) {
    if (++steps > MOST_STEPS) {
      throw new AssertionError("The program does not drain after " + fault);
    }
    boolean setsAside = call.contains(" to " + Event.TOPIC + "-");
    if (setsAside) {
      sendsAside.add(call);
    }
    if (fault.kind() == Fault.Kind.NONE
        || (outage && setsAside && OUTAGE_EVENTS.matcher(call).find())) {
      kinds.forEach(kind -> possible.add(new Fault(steps, call, kind)));
    }
    Fault due = steps == second.step() ? second : fault;
    if (fault.kind() == Fault.Kind.NONE || steps == due.step()) {
      place().ifPresent(places.computeIfAbsent(call, absent -> new TreeSet<>())::add);
    }
    if (steps == due.step()) {
      if (!call.equals(due.call())) {
        throw new AssertionError("The run is not deterministic: " + call + " at " + due);
      }
      if (due.kind() != Fault.Kind.OUTAGE) {
        return due.kind();
      }
      outage = true;
    }
    return outage && call.equals(fault.call()) && ++failures <= LONGEST_OUTAGE
        ? Fault.Kind.FAILS
        : Fault.Kind.NONE;
  }

  /** Returns the line of the program that takes the current step, unless a container does. */
  private static Optional<String> place() {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames ->
            frames
                .takeWhile(frame -> frame.getDeclaringClass() != Subject.class)
                .filter(frame -> frame.getDeclaringClass().getClassLoader() instanceof Compilation)
                .filter(frame -> frame.getLineNumber() > 0)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst());
  }

  /** Ends an outage, since the next process starts later. */
  void restart() {
    outage = false;
  }

  /**
   * Returns the faults that a run without one offered, or the second faults that an outage did:
   * those of the sends that set its record aside.
   */
  List<Fault> possibleFaults() {
    return List.copyOf(possible);
  }

  /** Returns the outages that a run without a fault offered. */
  List<Fault> possibleOutages() {
    return possible.stream()
        .filter(each -> each.kind() == Fault.Kind.FAILS)
        .filter(each -> OUTAGE_EVENTS.matcher(each.call()).find())
        .map(each -> new Fault(each.step(), each.call(), Fault.Kind.OUTAGE))
        .toList();
  }

  /**
   * Says whether an outage outlasted retries, and nothing tried to keep one of the {@code lost}
   * events.
   */
  boolean outlastedRetries(List<String> lost) {
    return failures > 1
        && lost.stream()
            .noneMatch(
                event -> sendsAside.stream().anyMatch(call -> call.contains(" " + event + " ")));
  }

  /** Returns the lines of the steps that a fault struck. */
  Set<String> struck() {
    return fault.kind() == Fault.Kind.NONE ? Set.of() : placesOf(Pattern.compile(""));
  }

  boolean crashes() {
    return fault.kind() == Fault.Kind.CRASH_BEFORE || fault.kind() == Fault.Kind.CRASH_AFTER;
  }

  /** Returns the lines of the matching steps of a run without a fault. */
  Set<String> placesOf(Pattern calls) {
    return places.entrySet().stream()
        .filter(step -> calls.matcher(step.getKey()).find())
        .flatMap(step -> step.getValue().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public String toString() {
    return fault + (second.kind() == Fault.Kind.NONE ? "" : ", then " + second);
  }
}
