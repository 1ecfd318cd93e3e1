package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the code that a setting concerns, for an IDE that can open only Java and Kotlin. */
record ClientPlaces(LintResult result) {

  /**
   * Returns the first place in the project's code that the findings name. Without one, it is the
   * listener or transaction nearest to their file.
   */
  Optional<Site> of(List<Finding> findings) {
    String file = findings.getFirst().site().file();
    return findings.stream()
        .flatMap(each ->
            Stream.concat(Stream.of(each.site()), each.related().stream().map(RelatedSite::site)))
        .filter(ClientPlaces::isOwnCode)
        .findFirst()
        .or(() ->
            Stream.concat(
                    result.guarantees().pipelines().stream().map(pipeline -> pipeline.site()),
                    result.coverage().mainChecks().items().stream().map(CheckedItem::site))
                .filter(ClientPlaces::isOwnCode)
                .max(Comparator.comparingInt(site -> commonFolders(site.file(), file))));
  }

  private static boolean isOwnCode(Site site) {
    return site.isInCode() && !JarPlaces.contains(site);
  }

  private static int commonFolders(String one, String other) {
    return Arrays.mismatch(one.split("/"), other.split("/"));
  }
}
