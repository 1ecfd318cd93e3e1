package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Notes the statements whose transactional id a later one overwrites or removes in its map. */
final class ReplacedIds implements CallObserver {
  private static final String ID = UnusedSettings.TRANSACTIONAL_ID;
  private static final Set<String> BY_KEY = Set.of("put", "setProperty", "replace", "remove");

  private final Set<Site> replaced = new HashSet<>();

  @Override
  public void observe(Invocation call) {
    boolean replaces =
        call.method().equals("putAll")
            ? call.argumentAs(0, ConfigMap.class).flatMap(ReplacedIds::idIn).isPresent()
            : BY_KEY.contains(call.method())
                && call.argumentOrOpaque(0).text().filter(ID::equals).isPresent();
    if (replaces && call.frame().conditions().isEmpty() && !call.frame().isPerhapsRun()) {
      call.receiverAs(ConfigMap.class)
          .flatMap(ReplacedIds::idIn)
          .map(ConfigMap.Entry::site)
          .filter(earlier -> !earlier.equals(call.site()))
          .ifPresent(replaced::add);
    }
  }

  private static Optional<ConfigMap.Entry> idIn(ConfigMap map) {
    return Optional.ofNullable(map.entries().get(ID)).filter(ConfigMap.Entry::isPutOnAllPaths);
  }

  /** Returns whether the id of this statement was replaced. */
  boolean include(Site statement) {
    return replaced.stream().anyMatch(statement::contains);
  }
}
