package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.coverage.Inventory;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.library.Organizations;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the libraries that consume records for an application in a way that no pipeline shows. */
final class LibraryConsumers {
  private static final Set<Endpoint.Role> CONSUMING =
      Set.of(
          Endpoint.Role.POLL,
          Endpoint.Role.SHARE_POLL,
          Endpoint.Role.SOURCE,
          Endpoint.Role.CONTAINER);

  private LibraryConsumers() {}

  /**
   * Returns a gap for each such jar, at the import that is nearest to its consumer. A jar of whose
   * makers nothing is imported is not in use.
   */
  static List<CoverageGap> gaps(SourceTree classPath, Frontend frontend, List<Flow> flows) {
    Set<String> followed =
        flows.stream()
            .flatMap(flow ->
                Stream.concat(
                    Stream.of(flow.entry()), flow.consumer().map(Client::creation).stream()))
            .flatMap(place -> place.library().stream())
            .collect(Collectors.toSet());
    Map<String, Endpoint> unfollowed = new TreeMap<>();
    for (Endpoint endpoint :
        Inventory.of(
            classPath.files().stream().filter(file -> classPath.bytecodeOf(file).mentionsKafka()),
            classPath,
            frontend)) {
      endpoint
          .site()
          .library()
          .filter(jar -> CONSUMING.contains(endpoint.role()) && !followed.contains(jar))
          .ifPresent(jar -> unfollowed.putIfAbsent(jar, endpoint));
    }
    List<CoverageGap> gaps = new ArrayList<>();
    unfollowed.forEach((jar, endpoint) ->
        nearestImport(endpoint, classPath, frontend)
            .ifPresent(place ->
                gaps.add(
                    new CoverageGap(
                        place,
                        CoverageGap.Kind.UNREACHED_CODE,
                        "'%s' in %s consumes records, and its way to the application's code was not followed."
                            .formatted(endpoint.member(), jar),
                        "If the application consumes through this library, review when it commits and what it does with a failure."))));
    return gaps;
  }

  private static Optional<Site> nearestImport(
      Endpoint endpoint, SourceTree classPath, Frontend frontend) {
    String path = endpoint.site().file();
    String consumer = path.substring(path.indexOf(".jar!/") + ".jar!/".length()).replace('/', '.');
    Optional<Site> nearest = Optional.empty();
    int longest = 0;
    for (SourceFile file : classPath.files(FileKind.JAVA)) {
      for (JavaFile.Import imported :
          file.isInLibrary() ? List.<JavaFile.Import>of() : frontend.declarations(file).imports()) {
        int common = Arrays.mismatch(imported.name().toCharArray(), consumer.toCharArray());
        if (common > longest
            && Organizations.areSame(imported.name(), consumer)
            && isOfLibrary(imported, classPath)) {
          longest = common;
          nearest = Optional.of(placeOf(imported, classPath.text(file)));
        }
      }
    }
    return nearest;
  }

  private static boolean isOfLibrary(JavaFile.Import imported, SourceTree classPath) {
    return classPath.javaFilesNamed(Words.afterLastDot(imported.name())).stream()
        .anyMatch(SourceFile::isInLibrary);
  }

  private static Site placeOf(JavaFile.Import imported, SourceText text) {
    int start = text.withoutComments().content().indexOf(imported.name());
    return start < 0
        ? Site.startOf(text.path())
        : text.site(start, start + imported.name().length());
  }
}
