package dev.eoslint.differential.protocol;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Makes random programs from the fragments in the resources. Half of them get one slip. */
final class Generator {
  private static final List<Fragment> FRAGMENTS =
      Stream.of("programs", "drivers", "holders", "transactions", "failures", "work")
          .flatMap(file -> Fragment.read(file + ".txt").stream())
          .toList();
  private final Random random;
  private int count;

  Generator(long seed) {
    random = new Random(seed);
  }

  Program next() {
    Draft draft = draft();
    return draft.with(random.nextBoolean() ? slipOf(draft) : Program.NO_SLIP, "p" + count++);
  }

  /** Chooses for each dimension in the order of the files, among the fragments that fit so far. */
  private Draft draft() {
    Map<String, Fragment> chosen = new HashMap<>();
    Map<String, Fragment> defaults = new HashMap<>();
    Set<String> traits = new HashSet<>();
    for (String dimension : FRAGMENTS.stream().map(Fragment::dimension).distinct().toList()) {
      List<Fragment> offered = new ArrayList<>();
      for (Fragment fragment :
          FRAGMENTS.stream().filter(each -> each.dimension().equals(dimension)).toList()) {
        if (fragment.name().equals(Fragment.DEFAULTS)) {
          defaults.put(dimension, fragment);
        } else if (fragment.fits(traits)) {
          offered.addAll(Collections.nCopies(fragment.weight(), fragment));
        }
      }
      if (!offered.isEmpty()
          && (!defaults.containsKey(dimension) || defaults.get(dimension).fits(traits))) {
        Fragment choice = oneOf(offered);
        chosen.put(dimension, choice);
        traits.addAll(choice.gives());
      }
    }
    return new Draft(chosen, defaults);
  }

  /** Chooses the fault first, so that one with many variants is no more common than the others. */
  private String slipOf(Draft draft) {
    List<String> slips = draft.slips();
    String fault = oneOf(slips.stream().map(Program::faultOf).distinct().toList());
    return oneOf(slips.stream().filter(slip -> Program.faultOf(slip).equals(fault)).toList());
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
