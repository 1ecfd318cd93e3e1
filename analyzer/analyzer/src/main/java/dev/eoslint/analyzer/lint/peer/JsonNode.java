package dev.eoslint.analyzer.lint.peer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A JSON value with its line. A value of the wrong type throws {@link DamagedMapException}.
 *
 * <p>Jackson parses, and only the tree is ours. Gson's has no lines and no limit on its size: for
 * 32 MiB of tiny values, the largest file that is read, it takes 1.4 GiB, and so ends the run.
 */
record JsonNode(String name, int line, JsonToken type, String scalar, List<JsonNode> children) {

  /** More than the largest map has. A file of nothing but tiny values would fill the memory. */
  private static final int MOST_TOKENS = 4_000_000;

  private static final int DEEPEST = 32;
  private static final int LONGEST_TEXT = 1000;

  /** Most of a map, and nothing that a neighbor needs. */
  private static final Set<String> SKIPPED =
      Set.of(
          "counterexample",
          "gaps",
          "advice",
          "promises",
          "routes",
          "coverageGaps",
          "peers",
          "peerPipelines");

  /** They could forge a line of a log, or reverse the text around them. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

  static JsonNode parse(byte[] content) {
    StreamReadConstraints bounds =
        StreamReadConstraints.builder().maxTokenCount(MOST_TOKENS).build();
    try (JsonParser parser =
        JsonFactory.builder().streamReadConstraints(bounds).build().createParser(content)) {
      if (parser.nextToken() == null) {
        throw DamagedMapException.at(1, "the file is empty");
      }
      JsonNode root = read(parser, "", 0);
      if (parser.nextToken() != null) {
        throw DamagedMapException.at(
            parser.currentTokenLocation().getLineNr(), "more text follows its end");
      }
      return root;
    } catch (IOException malformed) {
      // The parser's message quotes the file, which may be any file.
      int line =
          malformed instanceof JsonProcessingException syntax && syntax.getLocation() != null
              ? syntax.getLocation().getLineNr()
              : 1;
      throw DamagedMapException.at(line, "it is not valid JSON");
    }
  }

  private static JsonNode read(JsonParser parser, String name, int depth) throws IOException {
    JsonToken type = parser.currentToken();
    int line = parser.currentTokenLocation().getLineNr();
    if (!type.isStructStart()) {
      return new JsonNode(name, line, type, parser.getText(), List.of());
    }
    List<JsonNode> children = new ArrayList<>();
    if (depth > DEEPEST || SKIPPED.contains(name)) {
      parser.skipChildren();
    } else if (type == JsonToken.START_ARRAY) {
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        children.add(read(parser, name, depth + 1));
      }
    } else {
      for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
        parser.nextToken();
        children.add(read(parser, field, depth + 1));
      }
    }
    return new JsonNode(name, line, type, "", children);
  }

  /** Returns text from a peer as one printable line of bounded length. */
  static String printable(String text) {
    String shown = text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "…" : text;
    return UNPRINTABLE.matcher(shown).replaceAll("\uFFFD");
  }

  Optional<JsonNode> find(String field) {
    return type == JsonToken.START_OBJECT
        ? children.stream().filter(child -> child.name.equals(field)).findFirst()
        : Optional.empty();
  }

  JsonNode get(String field) {
    require(type == JsonToken.START_OBJECT, "an object");
    return find(field)
        .orElseThrow(() -> DamagedMapException.at(line, "'" + field + "' is missing"));
  }

  List<JsonNode> list(String field) {
    JsonNode list = get(field);
    list.require(list.type == JsonToken.START_ARRAY, "a list");
    return list.children;
  }

  List<String> texts(String field) {
    return list(field).stream().map(JsonNode::text).toList();
  }

  String text(String field) {
    return get(field).text();
  }

  String text() {
    require(type == JsonToken.VALUE_STRING, "a string");
    return printable(scalar);
  }

  boolean flag(String field) {
    JsonNode flag = get(field);
    flag.require(flag.type.isBoolean(), "true or false");
    return flag.type == JsonToken.VALUE_TRUE;
  }

  int positive(String field) {
    JsonNode number = get(field);
    number.require(
        number.type == JsonToken.VALUE_NUMBER_INT && number.scalar.matches("[1-9]\\d{0,8}"),
        "a positive number");
    return Integer.parseInt(number.scalar);
  }

  /** Returns the constant that a field names. Later releases may add others. */
  <E extends Enum<E>> Optional<E> constant(String field, Class<E> constants) {
    String word = text(field).replace('-', '_');
    return Stream.of(constants.getEnumConstants())
        .filter(each -> each.name().equalsIgnoreCase(word))
        .findFirst();
  }

  private void require(boolean holds, String expected) {
    if (!holds) {
      throw DamagedMapException.at(line, "'%s' needs %s".formatted(name, expected));
    }
  }
}
