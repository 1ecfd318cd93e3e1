package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.RuleName;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tells which unused suppressions are certainly stale or misplaced. Most findings depend on other
 * code and settings, so a release that reads more of these can withdraw one from unchanged code.
 */
record StaleSuppressions(KafkaApplication application, SourceTree sources) {
  private static final Set<String> RULES_ON_ID_VALUE =
      Set.of("hardcoded-transactional-id", "random-transactional-id");

  /** Braces, an import, or a logged constant: no rule reports these. */
  private static final Pattern INERT =
      Pattern.compile(
          "[\\s{}]*+(?:(?:import|package) [^;]*;|(?i:log|logger|System\\.(?:out|err))\\.\\w+\\(\"[^\"]*\"\\);)?\\s*(?://.*)?");

  /**
   * Returns whether it is certain. An entry of a settings file never is: another file may override
   * it, or no client read it. Nor is a place that was not checked, which can be an import.
   */
  boolean isCertain(RuleName unused, Site scope) {
    String file = scope.file();
    return !unused.accepts(MainCheckAccount.RULE)
        && (FileKind.JAVA.isOf(file) || FileKind.OTHER_JVM_SOURCE.isOf(file))
        && (isInert(scope) || (RULES_ON_ID_VALUE.contains(unused.name()) && buildsItsIds(file)));
  }

  private boolean isInert(Site scope) {
    return sources
        .file(scope.file())
        .map(sources::text)
        .filter(text ->
            IntStream.rangeClosed(scope.startLine(), scope.endLine())
                .mapToObj(text::line)
                .allMatch(INERT.asMatchPredicate()))
        .isPresent();
  }

  private boolean buildsItsIds(String file) {
    List<Setting> ids =
        application.clients().stream()
            .flatMap(client -> SettingResolver.idsOf(client).stream())
            .flatMap(id -> id.setting().stream())
            .filter(it -> it.site().file().equals(file))
            .toList();
    return !ids.isEmpty()
        && ids.stream()
            .flatMap(id -> id.value().origins().stream())
            .allMatch(origin -> origin.file().equals(file));
  }
}
