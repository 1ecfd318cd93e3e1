package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Sink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A program under construction. */
final class Draft {

  private static final int MOST_SINKS = 3;

  final Dice dice;
  final Family family;
  final Input input;

  /** Whether the sends join a Kafka transaction. */
  final boolean transactional;

  /** Whether the program has Spring Data JPA. */
  final boolean jpa;

  private final List<ClassDraft> classes = new ArrayList<>();
  private final Map<String, String> types = new HashMap<>();
  private final Map<String, String> sharedTypes = new HashMap<>();
  private final List<Sink> sinks = new ArrayList<>();
  private final List<String> tables = new ArrayList<>();
  private final Map<String, Integer> names = new HashMap<>();

  Draft(Dice dice, Family family) {
    this.dice = dice;
    this.family = family;
    boolean listens = family == Family.LISTENER;
    this.input =
        family == Family.RELAY || (listens && dice.maybe(60, "payload"))
            ? Input.PAYMENT
            : Input.RECORD;
    this.transactional =
        family == Family.TRANSACTIONAL_LOOP || (listens && dice.maybe(25, "container-tx"));
    this.jpa = spring() && !transactional && dice.maybe(35, "jpa");
  }

  boolean spring() {
    return family == Family.LISTENER || family == Family.RELAY;
  }

  /** Returns a name that the program does not use yet. */
  String fresh(String name) {
    int count = names.merge(name, 1, Integer::sum);
    return count == 1 ? name : name + count;
  }

  boolean uses(String name) {
    return names.containsKey(name);
  }

  ClassDraft newClass(String name, String annotation) {
    ClassDraft created = new ClassDraft(fresh(name), annotation);
    classes.add(created);
    return created;
  }

  /** Adds a finished type. */
  void type(String name, Code declaration) {
    types.put(name, declaration.text());
  }

  /** Adds a type of the package that all programs share. */
  void shared(String name, Code declaration) {
    sharedTypes.put(name, declaration.text());
  }

  Map<String, String> types() {
    return Map.copyOf(types);
  }

  Map<String, String> sharedTypes() {
    return Map.copyOf(sharedTypes);
  }

  /** Adds a sink and returns its name. */
  String sink(String name, Sink.Kind kind, Scope scope) {
    Sink sink = new Sink(fresh(name), kind, scope.share());
    sinks.add(sink);
    return sink.name();
  }

  void table(String name, String columns) {
    tables.add("CREATE TABLE " + name + " (" + columns + ");\n");
  }

  boolean hasRoom() {
    return sinks.size() < MOST_SINKS - 1;
  }

  List<Sink> sinks() {
    return List.copyOf(sinks);
  }

  List<ClassDraft> classes() {
    return List.copyOf(classes);
  }

  String schema() {
    return String.join("", tables);
  }
}
