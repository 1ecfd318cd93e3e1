package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.model.Value;

/** What the entries of a manifest come to. */
public interface EntryValues {
  /** Stands for an unknown part of a {@linkplain #rendered rendered} entry. */
  String UNRENDERED = "${unrendered}";

  /** Returns whether an entry is part of the manifest. */
  Presence presence(ConfigEntry entry);

  /**
   * Returns the value of an entry.
   *
   * @param variables what placeholders may name besides what the manifest itself knows
   */
  Value value(ConfigEntry entry, PropertyLookup variables);

  /** Returns an entry after rendering, with a placeholder for each unknown part. */
  default ConfigEntry rendered(ConfigEntry entry) {
    return entry;
  }

  /** Returns the file that is the value of an entry and is named by its key. */
  default ConfigFile file(ConfigEntry entry, ConfigurationFiles files) {
    return files.embedded(entry.key(), entry);
  }

  /** Whether an entry is part of a manifest. */
  enum Presence {
    PRESENT,
    ABSENT,
    /** It depends on what the files do not show. */
    UNKNOWN
  }

  /** Returns the values of a manifest that stands as it is written. */
  static EntryValues asWritten(PlaceholderSyntax syntax) {
    return new EntryValues() {
      @Override
      public Presence presence(ConfigEntry entry) {
        return Presence.PRESENT;
      }

      @Override
      public Value value(ConfigEntry entry, PropertyLookup variables) {
        return Placeholders.resolve(entry.value(), entry.site(), syntax, variables);
      }
    };
  }
}
