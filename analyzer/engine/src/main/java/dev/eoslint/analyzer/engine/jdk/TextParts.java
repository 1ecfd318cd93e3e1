package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Evaluates the {@code String} methods that search or cut a constant string, such as {@code
 * startsWith}, {@code indexOf}, {@code substring} and {@code split}. Code that selects settings by
 * a prefix of their keys needs them.
 */
final class TextParts implements LibrarySemantics {
  /**
   * A regular expression is only applied to a string of this length, for the time that it can take.
   */
  private static final int LONGEST_MATCHED = 200;

  /** One without groups that repeats at most two of its parts. */
  private static final Pattern SIMPLE = Pattern.compile("[^(*+?{]*+(?:[*+?][^(*+?{]*+){0,2}");

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.receiver().isEmpty()) {
      return Optional.empty();
    }
    AbstractValue receiver = call.receiver().get();
    List<String> given = call.arguments().stream().flatMap(each -> each.text().stream()).toList();
    if (given.size() < call.arguments().size() || ScalarType.of(receiver).isNumeric()) {
      return Optional.empty();
    }
    return receiver.text().flatMap(text -> answer(receiver, text, given, call));
  }

  private static Optional<AbstractValue> answer(
      AbstractValue receiver, String text, List<String> given, Invocation call) {
    // A character can also be given as a number.
    boolean byText = ScalarType.of(call.argumentOrOpaque(0)) != ScalarType.INT;
    return switch (call.method() + "/" + given.size()) {
      case "length/0" -> Optional.of(number(text.length(), call));
      case "startsWith/1" -> Optional.of(truth(text.startsWith(given.get(0)), call));
      case "endsWith/1" -> Optional.of(truth(text.endsWith(given.get(0)), call));
      case "contains/1" ->
          // A list that a framework injects is kept as its text.
          Optional.of(truth(text.contains(given.get(0)), call)).filter(any -> !text.contains(","));
      case "indexOf/1" ->
          Optional.of(number(text.indexOf(given.get(0)), call)).filter(any -> byText);
      case "lastIndexOf/1" ->
          Optional.of(number(text.lastIndexOf(given.get(0)), call)).filter(any -> byText);
      case "substring/1", "substring/2" -> substring(text, given).map(part -> part(receiver, part));
      case "replaceAll/2", "replaceFirst/2" ->
          pattern(text, given)
              .filter(any -> !given.get(1).contains("$") && !given.get(1).contains("\\"))
              .map(regex -> regex.matcher(text))
              .map(found ->
                  call.method().equals("replaceAll")
                      ? found.replaceAll(given.get(1))
                      : found.replaceFirst(given.get(1)))
              .map(changed -> part(receiver, changed));
      case "split/1", "split/2" ->
          pattern(text, given)
              .flatMap(regex ->
                  (given.size() == 1 ? Optional.of(0) : index(given.get(1)))
                      .map(limit -> regex.split(text, limit)))
              .map(parts -> Stream.of(parts).map(part -> part(receiver, part)).toList())
              .map(parts -> call.state().reference(Sequence.array(parts)));
      default -> Optional.empty();
    };
  }

  private static Optional<String> substring(String text, List<String> given) {
    Optional<Integer> end = given.size() == 1 ? Optional.of(text.length()) : index(given.get(1));
    return index(given.get(0))
        .flatMap(from ->
            end.filter(to -> 0 <= from && from <= to && to <= text.length())
                .map(to -> text.substring(from, to)));
  }

  private static Optional<Integer> index(String number) {
    return Optional.of(number)
        .filter(text -> Scalars.isNumber(text) && text.length() < 10)
        .map(Integer::valueOf);
  }

  private static Optional<Pattern> pattern(String text, List<String> given) {
    String regex = given.get(0);
    if (Math.max(text.length(), regex.length()) > LONGEST_MATCHED
        || !SIMPLE.matcher(regex).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Pattern.compile(regex));
    } catch (PatternSyntaxException invalid) {
      return Optional.empty();
    }
  }

  private static AbstractValue part(AbstractValue whole, String text) {
    return Scalars.textOf(Scalars.part(whole, text));
  }

  private static AbstractValue number(int value, Invocation call) {
    return Scalars.ofType(AbstractValue.known(Integer.toString(value), call.site()), "int");
  }

  private static AbstractValue truth(boolean value, Invocation call) {
    return AbstractValue.known(Boolean.toString(value), call.site());
  }
}
