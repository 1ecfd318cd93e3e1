package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect.Basis;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The name of a remote operation, where no verb tells what it does.
 *
 * @param words its words in lower case
 */
public record OperationName(List<String> words, Guesser guesser) {

  /** Returns the words of {@code name}. */
  public static OperationName of(String name) {
    return new OperationName(Words.of(name), Guesser.SILENT);
  }

  /** Returns whether it only asks. */
  public boolean asks() {
    return !words.isEmpty() && guesser.matches(Guess.ASKING_VERB, words.get(0)) && !hasSecondVerb();
  }

  /** Returns whether a change follows its first verb, as in {@code findOrCreate}. */
  public boolean hasSecondVerb() {
    return words.size() > 2
        && Guess.WORD_BETWEEN_VERBS.matches(words.get(1))
        && Stream.of(Guess.ADDING_VERB, Guess.CHANGING_VERB, Guess.OVERWRITING_VERB)
            .anyMatch(verbs -> verbs.matches(words.get(2)));
  }

  /** Returns what a second call of the operation does, as far as its name says. */
  public WriteDescription describe() {
    if (asks()) {
      return WriteDescription.apparentRead();
    }
    return adds()
        ? WriteDescription.add("a retry repeats the call")
            .basedOn(namesAct() ? Basis.CODE : Basis.UNKNOWN_EFFECT)
        : WriteDescription.unknown(
            namesAct()
                ? Basis.UNKNOWN_CODE
                : changes() && !overwrites() ? Basis.UNKNOWN_EFFECT : Basis.SEEMS_REPEATABLE);
  }

  /** Returns the same for {@code call}, which is no query if nothing uses its answer. */
  public WriteDescription describe(Invocation call) {
    // An asynchronous stub gives its answer to a second argument.
    boolean observed = call.arguments().size() == 2 && call.typeName().endsWith("Stub");
    return asks() && !observed && !call.arguments().isEmpty() && DroppedResults.includes(call)
        ? WriteDescription.unknown(Basis.SEEMS_REPEATABLE)
        : describe();
  }

  /** Returns whether something happens each time that it is called. */
  public boolean adds() {
    return !words.isEmpty()
        && guesser.matches(Guess.ADDING_VERB, words.get(0))
        && words.stream().noneMatch(Guess.ONLY_ONCE_WORD::matches);
  }

  /** Returns whether one of its verbs is known to change something. */
  public boolean changes() {
    return verbs().anyMatch(this::isChange);
  }

  private boolean isChange(String verb) {
    return guesser.matches(Guess.ADDING_VERB, verb) || guesser.matches(Guess.CHANGING_VERB, verb);
  }

  /** Returns whether it names a change that is more than an update or an overwrite. */
  public boolean mayAdd() {
    return changes() && !overwrites() && !hasOnly(Guess.UPDATING_VERB);
  }

  /**
   * Returns whether it names an act that cannot be repeated, such as {@code charge} or {@code
   * addPoints}. Only such a name supports a warning: a {@code save} or {@code add} of code that is
   * not read is often an upsert.
   */
  public boolean namesAct() {
    return mayAdd()
        && (verbs()
                .filter(verb -> !guesser.matches(Guess.VAGUE_STORING_VERB, verb))
                .anyMatch(this::isChange)
            || Guess.AMOUNT_CHANGING_METHOD.matches(String.join("_", words)));
  }

  /** Returns whether it is named like an upsert, a delete or the assignment of a state. */
  public boolean overwrites() {
    return hasOnly(Guess.OVERWRITING_VERB)
        || (changes() && words.stream().anyMatch(Guess.ONLY_ONCE_WORD::matches))
        || (hasOnly(Guess.UPDATING_VERB) && words.stream().anyMatch(Guess.STATUS_WORD::matches));
  }

  /**
   * Returns its first word, and those that {@code validateAndCharge} or {@code tryCharge} add. The
   * verb of {@code beginSend} is "send".
   */
  public Stream<String> verbs() {
    if (words.size() > 1 && Guess.STARTING_VERB.matches(words.get(0))) {
      OperationName started = new OperationName(words.subList(1, words.size()), guesser);
      if (started.changes()) {
        return started.verbs();
      }
    }
    return IntStream.range(0, words.size())
        .filter(index -> index == 0 || Guess.WORD_BEFORE_VERB.matches(words.get(index - 1)))
        .mapToObj(words::get)
        .filter(word -> !Guess.WORD_BEFORE_VERB.matches(word));
  }

  /** Returns whether all of its verbs are of this kind. */
  public boolean hasOnly(Guess kind) {
    return verbs().allMatch(verb -> guesser.matches(kind, verb));
  }
}
