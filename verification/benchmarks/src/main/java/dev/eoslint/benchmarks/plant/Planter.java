package dev.eoslint.benchmarks.plant;

import com.github.javaparser.ParseResult;
import com.github.javaparser.ast.CompilationUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plants the mistakes in the production sources of one copy. */
final class Planter {
  private static final Pattern SOURCE = Pattern.compile(".*\\.(java|properties|ya?ml)");
  private static final Pattern NOT_PRODUCTION =
      Pattern.compile("(^|/)(src/([\\w-]*[Tt]est[\\w-]*|it|jmh)|target|build|bin)/|^tests?/");
  private static final Pattern WORTH_PARSING =
      Pattern.compile(
          "(?i)beginTransaction|executeInTransaction|(Kafka|Stream|Message)Listener|(Kafka|Dlt)Handler|transaction(al)?.?id|auto.commit|isolation.level");
  private static final Pattern KAFKA = Pattern.compile("[Kk]afka|StreamListener");
  private static final Pattern AUTO_COMMIT = Pattern.compile("(?i)enable.?auto.?commit");
  private static final Pattern BOOT = Pattern.compile("@SpringBootApplication");
  private static final Pattern OWN_FACTORY =
      Pattern.compile("new [\\w.]*DefaultKafkaConsumerFactory");
  private static final Pattern BOOT_SETTINGS = Pattern.compile("buildConsumerProperties");

  private final String repository;
  private final Path copy;
  private final boolean switched;

  /** A switched copy is one application, so all of its modules count as transactional. */
  Planter(String repository, Path copy, boolean switched) {
    this.repository = repository;
    this.copy = copy;
    this.switched = switched;
  }

  List<Plant> plant() throws IOException {
    List<Plant> plants = new ArrayList<>();
    for (Map.Entry<String, List<String>> module : filesByModule().entrySet()) {
      List<Source> sources = new ArrayList<>();
      for (String file : module.getValue()) {
        sources.add(Source.read(copy, file));
      }
      List<Site> sites = sitesOf(sources);
      for (Source source : sites.stream().map(Site::source).distinct().toList()) {
        List<Edit> edits =
            sites.stream()
                .filter(site -> site.source().equals(source))
                .flatMap(site -> site.edits().stream())
                .toList();
        Files.writeString(copy.resolve(source.file()), source.with(edits));
      }
      sites.stream()
          .filter(site -> !isOverridden(site, sites))
          .forEach(site -> plants.add(site.plant(repository)));
      if (sites.stream().anyMatch(site -> site.kind() == Kind.POST_IN_LISTENER)
          && leavesAutoCommitToBoot(sources)) {
        plants.add(addAutoCommit(module.getKey()));
      }
    }
    return plants;
  }

  private Map<String, List<String>> filesByModule() throws IOException {
    try (Stream<Path> all = Files.walk(copy)) {
      return all.filter(Files::isRegularFile)
          .map(file -> copy.relativize(file).toString().replace('\\', '/'))
          .filter(SOURCE.asMatchPredicate())
          .filter(NOT_PRODUCTION.asPredicate().negate())
          .sorted()
          .collect(Collectors.groupingBy(Plant::moduleOf, TreeMap::new, Collectors.toList()));
    }
  }

  private List<Site> sitesOf(List<Source> module) {
    List<Site> sites = new ArrayList<>();
    for (Source source : module) {
      if (!source.isJava()) {
        sites.addAll(
            FileSettings.in(
                source,
                key -> module.stream().anyMatch(each -> each.text().contains("${" + key + "}"))));
      } else if (source.has(KAFKA) && source.has(WORTH_PARSING)) {
        sites.addAll(sitesInCode(source));
      }
    }
    if (!switched && sites.stream().noneMatch(site -> site.kind().provesTransactions())) {
      // A module without transactions may still read what another writes in one.
      sites.removeIf(site -> site.kind() != Kind.ISOLATION_REMOVED);
    }
    return sites;
  }

  private List<Site> sitesInCode(Source source) {
    ParseResult<CompilationUnit> parsed = source.parse();
    if (!parsed.isSuccessful()) {
      System.err.println(
          "warning: " + copy.resolve(source.file()) + " cannot be parsed, and stays as it is.");
      return List.of();
    }
    CompilationUnit unit = parsed.getResult().orElseThrow();
    return Stream.concat(
            PostSites.in(source, unit).stream(), CodeSettings.in(source, unit).stream())
        .toList();
  }

  /** Code that has read an entry no longer does so once it has a plant of its own. */
  private static boolean isOverridden(Site site, List<Site> module) {
    return !site.source().isJava()
        && module.stream()
            .anyMatch(other -> other.kind() == site.kind() && other.source().isJava());
  }

  private static boolean leavesAutoCommitToBoot(List<Source> module) {
    Predicate<Pattern> has = pattern -> module.stream().anyMatch(source -> source.has(pattern));
    return has.test(BOOT)
        && !has.test(AUTO_COMMIT)
        && (!has.test(OWN_FACTORY) || has.test(BOOT_SETTINGS));
  }

  private Plant addAutoCommit(String module) throws IOException {
    String file = module.substring(1) + "src/main/resources/application.properties";
    String text =
        Source.read(copy, file).text() + "\nspring.kafka.consumer.enable-auto-commit=true\n";
    Files.createDirectories(copy.resolve(file).resolveSibling(""));
    Files.writeString(copy.resolve(file), text);
    return new Plant(repository, Kind.AUTO_COMMIT_ADDED, file, (int) text.lines().count(), 1);
  }
}
