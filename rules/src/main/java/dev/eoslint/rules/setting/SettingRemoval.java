package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.NeededProperty;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * Says how to take a setting away from a client. Deleting a property that {@code @Value} or a
 * placeholder reads would keep the application from starting.
 */
public record SettingRemoval(Setting setting, KafkaApplication application) {

  /** Returns an instruction without a final period. */
  public String text() {
    Optional<String> passing = passingFile();
    if (passing.isPresent()) {
      return "In %s, stop passing %s to the client".formatted(passing.get(), setting.key());
    }
    return reader()
        .map(file ->
            "Rename %s to a key of your own, also where %s reads it"
                .formatted(setting.spelling(), file))
        .orElse("Remove " + setting.spelling());
  }

  /** Returns the instruction as a clause inside a sentence. */
  public String clause() {
    return Words.decapitalized(text());
  }

  /** Returns whether the reported entry has to stay, under some name. */
  public boolean isNeeded() {
    return passingFile().isPresent() || reader().isPresent();
  }

  /** Returns the name of a file that reads the entry, beside the framework. */
  public Optional<String> reader() {
    return application.neededProperties().stream()
        .filter(property -> property.site().equals(setting.site()))
        .map(NeededProperty::reader)
        .findFirst()
        .map(Folders::name);
  }

  /** Returns the name of the file whose code gives a property's value to the client. */
  private Optional<String> passingFile() {
    if (setting.site().isInCode() || !setting.spelling().equals(setting.key())) {
      return Optional.empty();
    }
    return setting.value().origins().stream()
        .reduce((first, second) -> second)
        .filter(Site::isInCode)
        .map(site -> Folders.name(site.file()));
  }
}
