package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How often the output or effect of a record happens when processes crash and calls fail. */
public enum Guarantee {
  /** Once, for consumers that read committed records. It only holds inside Kafka. */
  EXACTLY_ONCE,
  /** At least once, and a key, the nature of the effect or a stored offset absorbs repetitions. */
  EFFECTIVELY_ONCE,
  /** Never lost, but it can happen twice. */
  AT_LEAST_ONCE,
  /** Never twice, but it can be lost. */
  AT_MOST_ONCE,
  /** It can be lost, and nothing rules out that it happens twice. */
  NONE,
  /** The sources do not decide. */
  UNKNOWN;

  /** Returns the name that users read and write: {@code exactly-once}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the guarantee with this {@link #label}. */
  public static Optional<Guarantee> labelled(String label) {
    return Arrays.stream(values()).filter(each -> each.label().equals(label)).findFirst();
  }

  /** Returns whether this rules out all that {@code other} rules out. */
  public boolean satisfies(Guarantee other) {
    return Arrays.stream(Harm.values()).allMatch(harm -> rulesOut(harm) || !other.rulesOut(harm));
  }

  /** Returns whether a change from {@code before} to this gives up something that held. */
  public boolean isWeakerThan(Guarantee before) {
    return !satisfies(before);
  }

  /** Returns whether {@code harm} contradicts this guarantee. */
  public boolean rulesOut(Harm harm) {
    return switch (this) {
      case EXACTLY_ONCE -> true;
      case EFFECTIVELY_ONCE -> harm != Harm.ABSORBED_REPETITION;
      case AT_LEAST_ONCE -> harm == Harm.LOSS;
      case AT_MOST_ONCE -> harm == Harm.DUPLICATE || harm == Harm.REPETITION;
      case NONE, UNKNOWN -> false;
    };
  }

  /** Returns what {@code grounds} justify. A known loss is never hidden by a gap. */
  public static Guarantee of(Grounds grounds) {
    boolean loses = grounds.shows(Harm.LOSS);
    boolean duplicates = grounds.shows(Harm.DUPLICATE) || grounds.shows(Harm.REPETITION);
    boolean mayLose = grounds.gaps().stream().anyMatch(gap -> gap.doubt() != Doubt.DUPLICATE);
    boolean mayDuplicate = grounds.gaps().stream().anyMatch(gap -> gap.doubt() != Doubt.LOSS);
    if (loses) {
      return duplicates || mayDuplicate ? NONE : AT_MOST_ONCE;
    } else if (mayLose || (mayDuplicate && !duplicates) || grounds.evidence().isEmpty()) {
      return UNKNOWN;
    } else if (duplicates) {
      return AT_LEAST_ONCE;
    }
    return grounds.shows(Harm.ABSORBED_REPETITION) ? EFFECTIVELY_ONCE : EXACTLY_ONCE;
  }
}
