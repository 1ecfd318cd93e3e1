package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Makes programs from a seed. The same seed gives the same bytes. */
public final class Generator {

  private static final List<Family> FAMILIES =
      List.of(
          Family.LOOP,
          Family.LISTENER,
          Family.TRANSACTIONAL_LOOP,
          Family.LISTENER,
          Family.LOOP,
          Family.LISTENER,
          Family.RELAY,
          Family.LISTENER);
  private static final int PERCENT_WITH_SLIP = 52;
  private static final int PERCENT_WITH_SECOND_SLIP = 15;

  private Generator() {}

  /** Returns the first programs of a seed. A larger count only adds programs. */
  public static List<Program> programs(long seed, int count) {
    Random seeds = new Random(seed);
    List<Program> programs = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Family family = FAMILIES.get(i % FAMILIES.size());
      programs.add(program(family.prefix() + "-" + i, family, new Random(seeds.nextLong())));
    }
    return List.copyOf(programs);
  }

  private static Program program(String id, Family family, Random random) {
    long seed = random.nextLong();
    // A first pass counts the occasions for a slip, so that early ones are not favored.
    Dice careful = new Dice(seed, Set.of());
    Program program = compose(id, new Draft(careful, family));
    if (careful.occasions() == 0 || random.nextInt(100) >= PERCENT_WITH_SLIP) {
      return program;
    }
    Set<Integer> slips = new HashSet<>();
    slips.add(random.nextInt(careful.occasions()));
    if (random.nextInt(100) < PERCENT_WITH_SECOND_SLIP) {
      slips.add(random.nextInt(careful.occasions()));
    }
    return compose(id, new Draft(new Dice(seed, slips), family)).slippedFrom(program);
  }

  private static Program compose(String id, Draft draft) {
    String packageName = Program.packageOf(id);
    Map<String, String> files = new HashMap<>();
    Map<String, String> classes = new HashMap<>();
    switch (draft.family) {
      case LOOP -> new PlainLoop(draft).compose();
      case TRANSACTIONAL_LOOP -> new TransactionalLoop(draft).compose();
      case LISTENER -> {
        Listener listener = new Listener(draft);
        listener.compose();
        files.put(Program.SETTINGS, listener.settings(packageName));
        classes.put("App", listener.application());
      }
      case RELAY -> {
        new Relay(draft).compose();
        files.put(Program.SETTINGS, Relay.SETTINGS);
        classes.put("App", Relay.APPLICATION);
      }
    }
    if (draft.input == Input.PAYMENT) {
      classes.put("Payment", "public record Payment(String id, long amount) {}");
    }
    draft.classes().forEach(type -> classes.put(type.name(), type.declaration()));
    classes.putAll(draft.types());
    draft
        .sharedTypes()
        .forEach((name, text) ->
            files.put(
                Program.SHARED_FOLDER + name + ".java",
                JavaFile.print(Program.SHARED_PACKAGE, text)));
    classes.forEach(
        (name, text) -> files.put(Program.pathOf(id, name), JavaFile.print(packageName, text)));
    files.put(
        "pom.xml", draft.spring() ? Poms.spring(!draft.sharedTypes().isEmpty()) : Poms.plain());
    if (!draft.schema().isEmpty()) {
      files.put(Program.SCHEMA, draft.schema());
    }
    return new Program(id, draft.family, draft.dice.features(), draft.sinks(), files);
  }
}
