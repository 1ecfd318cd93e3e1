package dev.eoslint.analyzer.baseline;

import com.google.gson.FormattingStyle;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.reflect.TypeToken;
import java.util.Map;
import java.util.Optional;

/** A JSON object on one line. Gson is loaded only by a run that has a baseline. */
final class JsonLine {

  private static final Gson GSON =
      new GsonBuilder()
          .setStrictness(Strictness.STRICT)
          .setFormattingStyle(FormattingStyle.COMPACT.withSpaceAfterSeparators(true))
          .disableHtmlEscaping()
          .create();

  private JsonLine() {}

  static String write(Map<String, Object> fields) {
    return GSON.toJson(fields);
  }

  /** Returns the fields; empty if the line is no object, or has a field twice. */
  static Optional<Map<String, JsonElement>> read(String line) {
    try {
      return line.stripLeading().startsWith("{")
          ? Optional.of(GSON.fromJson(line, new TypeToken<Map<String, JsonElement>>() {}))
          : Optional.empty();
    } catch (JsonParseException malformed) {
      return Optional.empty();
    }
  }
}
