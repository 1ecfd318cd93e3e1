package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.call.FieldUses.Use;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a filter or an update of MongoDB that is written as JSON. */
@TextParser
public final class DocumentTexts {

  /** The groups are the key, and a value that is an argument's number, a string or a word. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<![$\\w.])([$\\w.]++)['\"]?+\\s*+:\\s*+"
              + "(?:['\"]?+\\?(\\d{1,3})|['\"]([^'\"?]*+)['\"]|([-\\w.]++))?+");

  private DocumentTexts() {}

  /**
   * Notes the entries of {@code json}.
   *
   * @param arguments the values of the placeholders {@code ?0}, {@code ?1} and so on
   */
  public static void note(String json, List<AbstractValue> arguments, Draft draft) {
    FieldUses uses = new FieldUses(draft);
    Optional<String> change = Optional.empty();
    boolean combined = false;
    for (Matcher entry = ENTRY.matcher(json); entry.find(); ) {
      String name = entry.group(1);
      AbstractValue value = valueOf(entry, arguments);
      DocumentUpdates.accumulates(name, draft);
      if (DocumentUpdates.changeBy(name).isPresent()) {
        change = Optional.of(name);
      } else if (!name.startsWith("$")) {
        uses.select(Optional.of(name));
        if (change.isPresent()) {
          uses.note(DocumentUpdates.changeBy(change.get()).orElseThrow(), change.get(), value);
        } else if (combined) {
          uses.note(Use.COMPARED, value);
        } else if (!json.startsWith("{", entry.end())) {
          uses.note(Use.MATCHED, value);
        }
      } else if (change.isEmpty() && DocumentUpdates.combines(name)) {
        combined |= !name.equals("$and");
      } else if (change.isEmpty()) {
        combined |= name.equals("$elemMatch");
        uses.note(Use.COMPARED, name, value);
      }
    }
  }

  private static AbstractValue valueOf(Matcher entry, List<AbstractValue> arguments) {
    if (entry.group(2) != null) {
      int index = Integer.parseInt(entry.group(2));
      return index < arguments.size() ? arguments.get(index) : AbstractValue.opaque();
    } else if (entry.group(3) != null) {
      return CallObjects.constant(entry.group(3));
    } else if (entry.group(4) == null) {
      return AbstractValue.opaque();
    }
    return entry.group(4).equals("null")
        ? new AbstractValue.Null()
        : CallObjects.constant(entry.group(4));
  }
}
