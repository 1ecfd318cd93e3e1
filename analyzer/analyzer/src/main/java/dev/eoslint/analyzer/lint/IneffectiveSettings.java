package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds settings that match nothing in the project, which is usually a typo. */
final class IneffectiveSettings {

  private IneffectiveSettings() {}

  static List<Notice> in(LintSettings settings, SourceTree sources) {
    List<Notice> notes = new ArrayList<>();
    for (PathOverride override : settings.overrides()) {
      if (sources.files().stream().map(SourceFile::path).noneMatch(override.fileMatcher())) {
        notes.add(new Notice(Notice.Level.NOTE, override.site(), "This override matches no file."));
      }
    }
    for (RuntimeFacts.Profile profile : settings.runtime().activeProfiles()) {
      if (!profile.name().equals("default") && !isMentioned(profile.name(), sources)) {
        String text = "No configuration file mentions the profile '%s'.".formatted(profile.name());
        notes.add(new Notice(Notice.Level.NOTE, profile.site(), text));
      }
    }
    return notes;
  }

  private static boolean isMentioned(String profile, SourceTree sources) {
    Predicate<String> mentions =
        Pattern.compile("(?U)\\b" + Pattern.quote(profile) + "\\b").asPredicate();
    return sources.files().stream()
        .filter(file -> SpringEnvironment.reads(file.path()))
        .anyMatch(file ->
            mentions.test(file.name())
                || mentions.test(sources.text(file).withoutComments().content()));
  }
}
