package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the calls that an entry accepts as a warning, and that have since become an info and so are
 * not checked. Whoever has accepted a call as harmful need not review it again for a doubt.
 */
final class LoweredPlaces {
  private LoweredPlaces() {}

  /** Returns the line of that entry for the {@code not-checked} finding of each such call. */
  static Map<Finding, Integer> of(
      Map<Integer, FindingKey> entries,
      Map<Finding, FindingKey> findings,
      Matching<Integer> matching) {
    Map<Site, Integer> lowered = new HashMap<>();
    findings.forEach((finding, key) ->
        matching
            .counterpartOf(finding)
            .filter(any -> MainCheck.of(finding.rule()).equals(Optional.of(MainCheck.EFFECTS)))
            .filter(line -> Optional.ofNullable(entries.get(line)).orElseThrow().isWorseThan(key))
            .ifPresent(line -> lowered.put(finding.site(), line)));
    Map<Finding, Integer> lines = new LinkedHashMap<>();
    for (Map.Entry<Finding, FindingKey> each : findings.entrySet()) {
      Finding finding = each.getKey();
      Integer line = lowered.get(finding.site());
      if (line != null
          && each.getValue().checks().equals(List.of(MainCheck.EFFECTS.word()))
          && matching.counterpartOf(finding).isEmpty()) {
        lines.put(finding, line);
      }
    }
    return lines;
  }
}
