package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * Works out whether the consumer of a poll loop commits its offsets automatically. If the sources
 * do not show the setting, a loop that commits in no other way is assumed to.
 *
 * @param setting the value of {@code enable.auto.commit} that the search and the verdict use
 * @param assumed whether it rests on what settings from outside the sources do
 */
public record AutoCommit(SettingValue setting, boolean assumed) {

  private static final String KEY = "enable.auto.commit";

  /**
   * If the setting comes from outside the sources, a loop that commits in no other way is taken to
   * auto-commit.
   */
  public static AutoCommit of(FlowCode code, PollLoop loop) {
    List<ClientConfig> configs = loop.consumer().map(ClientFact::configs).orElse(List.of());
    Site poll = loop.poll().site();
    // ConsumerConfig turns auto-commit off by default for a consumer without a group.
    boolean hasGroup =
        configs.isEmpty()
            || configs.stream().anyMatch(it -> !it.complete() || it.mentions("group.id"));
    SettingValue shown = SettingValue.of(configs, KEY, String.valueOf(hasGroup), poll);
    if (shown.text().isPresent()) {
      return new AutoCommit(shown, false);
    }
    boolean keepsPlace =
        code.isTransactional()
            || loop.consumer().filter(ClientFact::keepsPositions).isPresent()
            || code.has(event -> event.calls("commitSync", "commitAsync", "seek"));
    SettingValue assumed = SettingValue.assuming(configs, KEY, String.valueOf(!keepsPlace), poll);
    if (assumed.is(String.valueOf(!keepsPlace))) {
      return new AutoCommit(assumed, true);
    }
    // A value that is computed, or differs by path or profile, leaves its gap in the verdict.
    return keepsPlace || assumed.text().isPresent() || code.isCommittedElsewhere()
        ? new AutoCommit(shown, false)
        : new AutoCommit(
            new SettingValue(Optional.of("true"), shown.site(), shown.caveats()), true);
  }

  public boolean isOn() {
    return setting.is("true");
  }
}
