package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fields that the filter of a document store tests, and those that its update changes. */
public record FieldUses(Draft draft) {
  /** Stands for a field whose name is not known. */
  public static final String UNKNOWN = "?";

  private static final String CURRENT = "current field";

  static final String EQUALS = "$eq";
  static final String SETS = "$set";
  static final String COUNTS = "$inc";

  private static final String OTHER = "$other";

  /** What is done with a field. */
  public enum Use {
    /** The filter asks for one value. */
    MATCHED(EQUALS),
    /** The filter tests it in another way. */
    COMPARED(OTHER),
    /** The update gives it a value, or puts one into it. */
    SET(SETS),
    /** The update calculates it from what it was. */
    COUNTED(COUNTS);

    private final String usualOperator;

    Use(String usualOperator) {
      this.usualOperator = usualOperator;
    }

    private String prefix() {
      return "field " + name() + " ";
    }
  }

  /**
   * One use of a field.
   *
   * @param operator its name in MongoDB, such as {@code $lt} or {@code $push}
   * @param path the field with those that hold it, such as {@code items.id}
   */
  record Application(String operator, String path, AbstractValue value) {}

  /** Says which field the uses that follow are about. */
  public void select(Optional<String> path) {
    draft.attributes().put(CURRENT, CallObjects.constant(path.orElse(UNKNOWN)));
  }

  /** Notes a use of the selected field by its usual operator. */
  public void note(Use use, AbstractValue value) {
    note(use, "", value);
  }

  /** Notes a use of the selected field. An empty operator stands for the usual one. */
  public void note(Use use, String operator, AbstractValue value) {
    String name = operator.isEmpty() || use == Use.COUNTED ? use.usualOperator : operator;
    draft.attributes().put(use.prefix() + name + " " + draft.text(CURRENT).orElse(UNKNOWN), value);
  }

  /** Returns the uses by a filter. */
  List<Application> tests() {
    return Stream.of(Use.MATCHED, Use.COMPARED).flatMap(use -> applications(use).stream()).toList();
  }

  /** Returns the uses by an update. */
  List<Application> changes() {
    return Stream.of(Use.SET, Use.COUNTED).flatMap(use -> applications(use).stream()).toList();
  }

  /** Returns the uses of one kind, in the order of their operators and paths. */
  List<Application> applications(Use use) {
    List<Application> found = new ArrayList<>();
    new TreeMap<>(draft.attributes())
        .forEach((key, value) -> {
          if (key.startsWith(use.prefix())) {
            String[] words = key.substring(use.prefix().length()).split(" ", 2);
            found.add(new Application(words[0], words[1], value));
          }
        });
    return found;
  }

  /**
   * Returns the fields that are used in this way, in order, with the values that they meet. Of a
   * path, the outermost field counts.
   */
  public Map<String, AbstractValue> of(Use use) {
    Map<String, AbstractValue> fields = new TreeMap<>();
    applications(use).forEach(each -> fields.put(each.path().split("\\.", 2)[0], each.value()));
    return fields;
  }
}
