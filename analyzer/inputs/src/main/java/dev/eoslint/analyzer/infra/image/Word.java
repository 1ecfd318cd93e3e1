package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.config.DockerInstruction.Text;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A word of a command line, or of a variable that holds options.
 *
 * @param name what stands before its {@code =}, or else all of it
 * @param value what stands after it
 */
record Word(String name, Optional<Value> value) {
  private static final Pattern PIECE = Pattern.compile("(?:\\$\\([^()]*+\\)|`[^`]*+`|[^\\s;&|])++");

  /** Splits a text where a shell would after it has removed the quotes. */
  static List<Text> piecesOf(Text text) {
    return text.find(PIECE);
  }

  static Word of(String written, Function<String, Value> evaluation) {
    String[] sides = written.split("=", 2);
    return new Word(
        sides[0].replace("\"", "").replace("'", ""),
        sides.length == 1 ? Optional.empty() : Optional.of(evaluation.apply(sides[1])));
  }

  /** Returns this word where a deployment may have replaced it. */
  Word uncertain() {
    return new Word(name, value.map(known -> new Value.Unknown(known.origins())));
  }
}
