package dev.eoslint.analyzer.source.ignore;

import dev.eoslint.analyzer.source.ignore.NamePattern.AnyCharacter;
import dev.eoslint.analyzer.source.ignore.NamePattern.AnyText;
import dev.eoslint.analyzer.source.ignore.NamePattern.Element;
import dev.eoslint.analyzer.source.ignore.NamePattern.Literal;
import dev.eoslint.analyzer.source.ignore.NamePattern.OneOf;
import dev.eoslint.analyzer.source.ignore.PathPattern.AnyFolders;
import dev.eoslint.analyzer.source.ignore.PathPattern.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads one pattern of a {@code .gitignore} file, without its negation and its final slash. */
final class GitIgnorePatternParser {

  private static final Map<String, String> CLASSES =
      Map.ofEntries(
          Map.entry("alnum", "azAZ09"),
          Map.entry("alpha", "azAZ"),
          Map.entry("blank", "  \t\t"),
          Map.entry("cntrl", "\0\u001F\u007F\u007F"),
          Map.entry("digit", "09"),
          Map.entry("graph", "!~"),
          Map.entry("lower", "az"),
          Map.entry("print", " ~"),
          Map.entry("punct", "!/:@[`{~"),
          Map.entry("space", "  \t\r"),
          Map.entry("upper", "AZ"),
          Map.entry("xdigit", "afAF09"));

  private final String text;
  private int position;

  GitIgnorePatternParser(String text) {
    this.text = text;
  }

  /** Returns the pattern; empty when it is malformed, which Git takes as matching nothing. */
  Optional<PathPattern> parse() {
    List<Step> steps = new ArrayList<>();
    List<Element> name = new ArrayList<>();
    position = text.startsWith("/") ? 1 : 0;
    while (position < text.length()) {
      if (peek() == '/' || text.startsWith("\\/", position)) {
        position += peek() == '/' ? 1 : 2;
        steps.add(step(name));
        name.clear();
      } else {
        Optional<Element> element = element();
        if (element.isEmpty()) {
          return Optional.empty();
        }
        name.add(element.get());
      }
    }
    Step last = step(name);
    steps.add(last);
    if (last instanceof AnyFolders) {
      steps.add(new NamePattern(List.of(new AnyText())));
    }
    return Optional.of(new PathPattern(steps));
  }

  private static Step step(List<Element> name) {
    boolean doubleStar = name.size() > 1 && name.stream().allMatch(AnyText.class::isInstance);
    return doubleStar ? new AnyFolders() : new NamePattern(name);
  }

  private Optional<Element> element() {
    char character = next();
    return switch (character) {
      case '*' -> Optional.of(new AnyText());
      case '?' -> Optional.of(new AnyCharacter());
      case '[' -> oneOf();
      case '\\' -> atEnd() ? Optional.empty() : Optional.of(new Literal(next()));
      default -> Optional.of(new Literal(character));
    };
  }

  private Optional<Element> oneOf() {
    boolean negated = !atEnd() && (peek() == '!' || peek() == '^');
    if (negated) {
      position++;
    }
    StringBuilder bounds = new StringBuilder();
    while (!atEnd() && (bounds.isEmpty() || peek() != ']')) {
      Optional<String> more = text.startsWith("[:", position) ? namedClass() : range();
      if (more.isEmpty()) {
        return Optional.empty();
      }
      bounds.append(more.get());
    }
    if (atEnd()) {
      return Optional.empty();
    }
    position++;
    return Optional.of(new OneOf(bounds.toString(), negated));
  }

  private Optional<String> namedClass() {
    int end = text.indexOf(":]", position + 2);
    if (end < 0) {
      return Optional.empty();
    }
    String name = text.substring(position + 2, end);
    position = end + 2;
    return Optional.ofNullable(CLASSES.get(name));
  }

  private Optional<String> range() {
    Optional<Character> first = classCharacter();
    boolean single =
        position + 1 >= text.length() || peek() != '-' || text.charAt(position + 1) == ']';
    if (first.isEmpty() || single) {
      return first.map(character -> character.toString().repeat(2));
    }
    position++;
    return classCharacter().map(last -> first.get().toString() + last);
  }

  private Optional<Character> classCharacter() {
    char character = next();
    if (character != '\\') {
      return Optional.of(character);
    }
    return atEnd() ? Optional.empty() : Optional.of(next());
  }

  private char peek() {
    return text.charAt(position);
  }

  private char next() {
    return text.charAt(position++);
  }

  private boolean atEnd() {
    return position >= text.length();
  }
}
