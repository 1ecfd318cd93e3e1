package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.rules.identity.Identities.Identified;
import dev.eoslint.rules.identity.Identities.Shared;
import dev.eoslint.rules.setting.Keys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the producers of one process that have the same transactional id at the same time. */
final class TwinProducers {
  private TwinProducers() {}

  /** Returns those of {@code identities} that another producer of their module has too. */
  static List<Shared> among(List<Identified> identities) {
    Map<ApplicationModule, List<Identified>> seen = new HashMap<>();
    List<Shared> shared = new ArrayList<>();
    for (Identified each : identities) {
      List<Identified> earlier = seen.computeIfAbsent(each.module(), first -> new ArrayList<>());
      if (each.producer().copies() instanceof Copies.Several several) {
        shared.add(new Shared(each, several));
      } else {
        twinAmong(earlier, each)
            .filter(twin -> !isReportedFor(twin, each))
            .ifPresent(twin ->
                shared.add(
                    new Shared(
                        each,
                        new Copies.Several(
                            twin.identity().site(),
                            "another producer in the application uses the same id",
                            proofOfTwins(twin, each)))));
      }
      earlier.add(each);
    }
    return List.copyOf(shared);
  }

  /**
   * Returns whether {@code twin} has the finding on the pair, because it was seen to start later.
   */
  private static boolean isReportedFor(Identified twin, Identified first) {
    return twin.producer().copies() instanceof Copies.Several several
        && several.site().equals(first.producer().creation());
  }

  private static Optional<Identified> twinAmong(List<Identified> candidates, Identified later) {
    return candidates.stream()
        .filter(earlier -> earlier.identity().value().sameMeaning(later.identity().value()))
        .filter(earlier -> earlier.identity().prefix() == later.identity().prefix())
        .filter(earlier -> areDistinct(earlier, later))
        .filter(earlier -> bothLive(earlier.producer(), later.producer()))
        .findFirst();
  }

  /**
   * A framework creates all of its beans, while plain code may call only one of two factories. An
   * assumed definition of the id proves nothing.
   */
  private static Proof proofOfTwins(Identified one, Identified other) {
    boolean proven =
        Stream.of(one, other).allMatch(each -> each.producer().framework().managesClients())
            && one.identity().assumptions().stream().allMatch(each -> each.definition().isEmpty());
    return proven ? Proof.COMPLETE : Proof.UNKNOWN_LIFETIME;
  }

  /** One helper can create the factories of several beans, which then each set a prefix. */
  private static boolean areDistinct(Identified left, Identified right) {
    return !left.producer().creation().equals(right.producer().creation())
        || (left.identity().site().equals(right.identity().site())
            && !left.producer().equals(right.producer())
            && left.isSetElsewhere()
            && right.isSetElsewhere()
            && !left.identity().assignment().equals(right.identity().assignment()));
  }

  /** Producers that their methods close, or that belong to different programs, need not meet. */
  private static boolean bothLive(Producer left, Producer right) {
    boolean samePrograms =
        left.programs().isEmpty()
            || right.programs().isEmpty()
            || left.programs().stream().anyMatch(right.programs()::contains);
    return samePrograms
        && !(left.copies() instanceof Copies.Unclear)
        && !(right.copies() instanceof Copies.Unclear)
        && !onDifferentClusters(left, right)
        && !left.shortLived()
        && !right.shortLived()
        && !isDecidedByExecution(left, right)
        && !areCopies(left.creation().file(), right.creation().file());
  }

  /** Exercises and their solutions hold the same file twice, and a build takes one of them. */
  private static boolean areCopies(String left, String right) {
    return !left.equals(right) && Folders.name(left).equals(Folders.name(right));
  }

  /** Plain clients of one file were executed together: what lives together was seen there. */
  private static boolean isDecidedByExecution(Producer left, Producer right) {
    return !left.framework().managesClients()
        && !right.framework().managesClients()
        && left.creation().file().equals(right.creation().file());
  }

  static boolean onDifferentClusters(Producer left, Producer right) {
    Optional<String> a = servers(left);
    Optional<String> b = servers(right);
    return a.isPresent() && b.isPresent() && !a.equals(b);
  }

  private static Optional<String> servers(Producer producer) {
    return SettingResolver.possible(producer.configs().get(0), Keys.BOOTSTRAP_SERVERS)
        .flatMap(setting -> setting.value().text());
  }
}
