package dev.eoslint.stores;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The choices that make one generated listener. Its name lists them all.
 *
 * @param client the file with its check, its write and its read
 * @param write {@link #NONE} if the mark of its check is its only write
 */
record Combination(
    String boot,
    String client,
    IdSource id,
    String check,
    Reaction reaction,
    String write,
    SendPlace place,
    Content content,
    Layout layout) {

  static final String NONE = "none";

  static final List<String> BOOT_VERSIONS = List.of("2.7.18", "4.2.0");

  /** JPA stands twice, since most services use it. */
  private static final List<String> CLIENTS = List.of("jpa", "jpa", "jdbc", "mongodb", "redis");

  private static final Map<String, Parts> PARTS =
      Set.copyOf(CLIENTS).stream()
          .collect(
              Collectors.toMap(
                  Function.identity(),
                  name -> Parts.read(Path.of("src/test/resources/combinations", name + ".yml"))));

  /** Where the id of the check and of the write comes from. */
  enum IdSource {
    EVENT("event.eventId()"),
    ACCOUNT("event.account()"),
    PREFIXED("\"pay-\" + event.eventId()"),
    HASHED("UUID.nameUUIDFromBytes(event.eventId().getBytes()).toString()"),
    RANDOM("UUID.randomUUID().toString()");

    final String code;

    IdSource(String code) {
      this.code = code;
    }
  }

  /** What the listener does with the answer of its check. {@link Listener} fills the blanks. */
  enum Reaction {
    SKIP_WRITES("if (FRESH) { WRITES } SEND"),
    ONLY_LOG("if (SEEN) { LOG } WRITES SEND"),
    RETURN("if (SEEN) { return; } WRITES SEND"),
    NEST("if (FRESH) { WRITES SEND }"),
    SEND_AGAIN("if (SEEN) { SEND return; } WRITES SEND"),
    REFUSE("if (FRESH) { WRITES SEND } else { REFUSAL }"),
    ANSWER("boolean fresh = FRESH; if (fresh) { WRITES } ANSWER"),
    THROW("DEMAND WRITES SEND"),
    CATCH_AND_GO_ON("try { DEMAND WRITES } catch (Refusal refused) { LOG } SEND"),
    CATCH_AND_RETURN("try { DEMAND WRITES SEND } catch (Refusal refused) { LOG }"),
    CATCH_AND_SEND_AGAIN("try { DEMAND WRITES SEND } catch (Refusal refused) { SEND }"),
    CATCH_AND_REFUSE(
        "try { DEMAND WRITES SEND } catch (IllegalStateException refused) { REFUSAL }");

    final String code;

    Reaction(String code) {
      this.code = code;
    }

    boolean throwsException() {
      return code.contains("DEMAND");
    }
  }

  /** Where the send stands. */
  enum SendPlace {
    AFTER_WRITES,
    BEFORE_WRITES,
    BEFORE_CHECK
  }

  /** What is sent for a success. */
  enum Content {
    TEXT,
    OBJECT,
    OTHER_TOPIC,
    NEW_ID,
    STATUS_BEFORE,
    STATUS_AT_SEND,
    TOTAL_AT_SEND
  }

  /** Which method holds the check and the writes, and whether it is {@code @Transactional}. */
  enum Layout {
    LISTENER,
    TRANSACTIONAL_LISTENER,
    SERVICE
  }

  /** Returns different combinations, the same ones for the same seed. */
  static List<Combination> random(long seed, int count) {
    Random random = new Random(seed);
    Set<Combination> chosen = new LinkedHashSet<>();
    while (chosen.size() < count) {
      Combination next = next(random);
      if (next.fitsTogether()) {
        chosen.add(next);
      }
    }
    return List.copyOf(chosen);
  }

  private static Combination next(Random random) {
    String client = pick(CLIENTS, random);
    Parts parts = PARTS.get(client);
    return new Combination(
        pick(BOOT_VERSIONS, random),
        client,
        pick(List.of(IdSource.values()), random),
        pick(parts.table("checks").keySet(), random),
        pick(List.of(Reaction.values()), random),
        random.nextInt(4) == 0 ? NONE : pick(parts.table("writes").keySet(), random),
        random.nextBoolean() ? SendPlace.AFTER_WRITES : pick(List.of(SendPlace.values()), random),
        pick(List.of(Content.values()), random),
        pick(List.of(Layout.values()), random));
  }

  private static <T> T pick(Collection<T> choices, Random random) {
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }

  /** Returns whether the check allows the reaction, and the store has the layout's transaction. */
  private boolean fitsTogether() {
    return (checkParts().text("demand").isEmpty() || reaction.throwsException())
        && (layout != Layout.TRANSACTIONAL_LISTENER || !parts().text("manager").isEmpty());
  }

  /** Returns the combination whose {@link #toString} is {@code name}. */
  static Combination named(String name) {
    String[] words = name.split("/", 0);
    Function<Integer, String> constant =
        index -> words[index].toUpperCase(Locale.ROOT).replace('-', '_');
    return new Combination(
        words[0],
        words[1],
        IdSource.valueOf(constant.apply(2)),
        words[3],
        Reaction.valueOf(constant.apply(4)),
        words[5],
        SendPlace.valueOf(constant.apply(6)),
        Content.valueOf(constant.apply(7)),
        Layout.valueOf(constant.apply(8)));
  }

  Parts parts() {
    return PARTS.get(client);
  }

  Parts checkParts() {
    return parts().under("checks").under(check);
  }

  @Override
  public String toString() {
    return Stream.of(boot, client, id, check, reaction, write, place, content, layout)
        .map(word -> word.toString().toLowerCase(Locale.ROOT).replace('_', '-'))
        .collect(Collectors.joining("/"));
  }
}
