package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gateways and proxies of a repository, which may drop a repeated request before its receiver.
 *
 * @param applications those that are built on a gateway library
 * @param files the configuration and scripts of the others, sorted by path
 */
record Gateways(Repository repository, List<Application> applications, List<SourceFile> files) {

  private static final List<String> LIBRARIES = section("gateway-libraries");
  private static final List<String> WORDS = section("gateway-words");
  private static final Pattern ANY_WORD =
      Pattern.compile(
          WORDS.stream().map(Pattern::quote).collect(Collectors.joining("|")),
          Pattern.CASE_INSENSITIVE);
  private static final Set<String> NAMES = Set.copyOf(section("gateway-names"));
  private static final String ROUTES_TO_ALL =
      "discovery\\W{1,40}locator\\W{1,40}enabled\\W{1,4}true";

  private static List<String> section(String name) {
    return DataTable.list(Gateways.class, "receivers.txt", name);
  }

  static Gateways in(Repository repository) {
    Modules modules = repository.modules();
    List<Application> applications =
        modules.all().stream()
            .filter(module ->
                modules.dependenciesOf(module).artifacts().stream()
                    .anyMatch(artifact -> LIBRARIES.stream().anyMatch(artifact::contains)))
            .map(module -> Application.of(module, repository))
            .toList();
    SourceTree sources = repository.sources();
    List<SourceFile> texts =
        Stream.concat(sources.files().stream(), sources.otherTexts().stream())
            .filter(file -> !file.test() && !file.isInLibrary() && !Application.isCode(file))
            .toList();
    return new Gateways(
        repository,
        applications,
        Stream.concat(
                sources.containingAny(texts, WORDS).stream()
                    .filter(file -> repository.holds(file, ANY_WORD)),
                texts.stream().filter(file -> isNamedForGateway(file, modules)))
            .distinct()
            .sorted(Comparator.comparing(SourceFile::path))
            .toList());
  }

  /** Returns whether the path names a gateway. A Java module like "payment-gateway" is none. */
  private static boolean isNamedForGateway(SourceFile file, Modules modules) {
    return Words.of(file.path().substring(modules.owning(file.path()).root().length())).stream()
        .anyMatch(NAMES::contains);
  }

  boolean includes(ApplicationModule module) {
    return applications.stream().anyMatch(gateway -> gateway.mains().contains(module));
  }

  /** Returns a clause on the first gateway that names the header, or may route to the endpoint. */
  Optional<String> before(HttpEndpoint endpoint, HeaderName header, Address address) {
    Stream<SourceFile> ofCalled =
        applications.stream()
            .filter(gateway -> gateway.names().stream().anyMatch(address::isNamed))
            .flatMap(Application::files);
    return first(header.spellings(), "names the header")
        .or(() -> first(routeTo(endpoint.application()), "routes to that application"))
        .or(() -> clause(ofCalled, "gets the request first"));
  }

  private Optional<String> first(Pattern pattern, String deed) {
    return clause(
        Stream.concat(applications.stream().flatMap(Application::files), files.stream())
            .filter(file -> repository.holds(file, pattern)),
        deed);
  }

  private static Optional<String> clause(Stream<SourceFile> files, String deed) {
    return files.findFirst().map(file -> "the gateway of %s %s".formatted(file.path(), deed));
  }

  /** Returns a pattern for a route that names the application or its port, or takes all. */
  private static Pattern routeTo(Application receiver) {
    return Pattern.compile(
        Stream.of(
                receiver.names().stream()
                    .filter(name -> !name.isEmpty())
                    .map(name -> "(?<![a-z0-9])" + Pattern.quote(name) + "(?![a-z0-9])"),
                receiver.valuesOf("server.port").map(port -> "\\w:" + Pattern.quote(port) + "\\b"),
                Stream.of(ROUTES_TO_ALL))
            .flatMap(Function.identity())
            .collect(Collectors.joining("|")),
        Pattern.CASE_INSENSITIVE);
  }
}
