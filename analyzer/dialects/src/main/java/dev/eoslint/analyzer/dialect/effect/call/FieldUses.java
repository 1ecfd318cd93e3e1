package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The fields that the filter of a document store tests, and those that its update changes. */
public record FieldUses(Draft draft) {
  /** Stands for a field whose name is not known. */
  public static final String UNKNOWN = "?";

  private static final String CURRENT = "current field";

  /** What is done with a field. */
  public enum Use {
    /** The filter asks for one value. */
    MATCHED,
    /** The filter tests it in another way. */
    COMPARED,
    /** That test holds for its own operand, as "at most" does. */
    INCLUDED,
    /** That test holds for all but its operand. */
    EXCLUDED,
    /** The update gives it a value, or puts one into it. */
    SET,
    /** The update calculates it from what it was. */
    COUNTED;

    private String prefix() {
      return "field " + name() + " ";
    }
  }

  /** Says which field the uses that follow are about. Of a path, the outermost field counts. */
  public void select(Optional<String> name) {
    String outermost = name.map(path -> path.split("\\.", 2)[0]).orElse(UNKNOWN);
    draft.attributes().put(CURRENT, CallObjects.constant(outermost));
  }

  /** Notes a use of the selected field. */
  public void note(Use use, AbstractValue value) {
    String field = draft.text(CURRENT).orElse(UNKNOWN);
    draft.attributes().put(use.prefix() + field, value);
  }

  /** Returns the fields that are used in this way, in order, with the values that they meet. */
  public Map<String, AbstractValue> of(Use use) {
    Map<String, AbstractValue> fields = new TreeMap<>();
    for (Map.Entry<String, AbstractValue> each : draft.attributes().entrySet()) {
      if (each.getKey().startsWith(use.prefix())) {
        fields.put(each.getKey().substring(use.prefix().length()), each.getValue());
      }
    }
    return fields;
  }
}
