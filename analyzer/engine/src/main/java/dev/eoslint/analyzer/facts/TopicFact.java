package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * A topic that code creates or configures.
 *
 * @param site the call
 * @param settings what the call says of its configuration
 */
public record TopicFact(String name, Site site, List<Setting> settings) {

  /** Copies the settings. */
  public TopicFact {
    settings = List.copyOf(settings);
  }
}
