package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.Frontend;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the endpoints of Spring MVC, WebFlux and JAX-RS from their annotations. */
final class HttpEndpoints {

  private static final List<String> CONTROLLERS = List.of("RestController", "Controller");
  private static final String JAX_RS_PATH = "Path";
  private static final List<String> JAX_RS_PACKAGES = List.of("jakarta.ws.rs", "javax.ws.rs");
  private static final Pattern MAPPING =
      Pattern.compile("(Get|Post|Put|Patch|Delete|Request|Http)(?:Mapping|Exchange)");
  private static final Set<String> VERBS = Set.of("GET", "POST", "PUT", "PATCH", "DELETE");

  private final Application application;
  private final List<String> contexts;

  private HttpEndpoints(Application application, JavaProject project) {
    this.application = application;
    Stream<String> ofJaxRs =
        project
            .typesMentioning("ApplicationPath")
            .flatMap(type -> ownPaths(type, "ApplicationPath"::equals).stream());
    List<String> servlets =
        Stream.concat(
                ofJaxRs,
                application.valuesOf(
                    "spring.mvc.servlet.path",
                    "spring.jersey.application-path",
                    "quarkus.rest.path",
                    "quarkus.resteasy.path"))
            .toList();
    this.contexts =
        orRoot(
                application.valuesOf(
                    "server.servlet.context-path",
                    "spring.webflux.base-path",
                    "quarkus.http.root-path"))
            .flatMap(context -> orRoot(servlets.stream()).map(servlet -> context + "/" + servlet))
            .toList();
  }

  /** Returns the paths and the root: a setting may hold in one profile only, or be in the base. */
  private static Stream<String> orRoot(Stream<String> paths) {
    return Stream.concat(Stream.of(""), paths.filter(path -> !path.contains(UrlPath.UNKNOWN)));
  }

  /** Returns the endpoints of all modules, without those of tests. */
  static List<HttpEndpoint> in(Repository repository, Function<SourceTree, Frontend> frontends) {
    Map<ApplicationModule, List<SourceFile>> byModule =
        Stream.concat(CONTROLLERS.stream(), JAX_RS_PACKAGES.stream())
            .flatMap(word -> repository.sources().javaFilesContaining(word).stream())
            .filter(file -> !file.test() && !file.isInLibrary())
            .distinct()
            .collect(Collectors.groupingBy(file -> repository.modules().owning(file.path())));
    List<HttpEndpoint> found = new ArrayList<>();
    for (ApplicationModule module : repository.modules().all()) {
      List<SourceFile> files = byModule.get(module);
      if (files != null) {
        Application application = Application.of(module, repository);
        SourceTree tree = repository.files().treeOf(application.parts());
        JavaProject project = new JavaProject(tree, frontends.apply(tree), name -> false);
        files.stream()
            .flatMap(file -> project.typesIn(file).stream())
            .filter(TypeSymbol::isConcreteClass)
            .flatMap(new HttpEndpoints(application, project)::of)
            .forEach(found::add);
      }
    }
    return List.copyOf(found);
  }

  /** Returns the endpoints of a class, also those that it inherits from an interface. */
  private Stream<HttpEndpoint> of(TypeSymbol type) {
    boolean spring =
        type.lineage().stream()
            .flatMap(each -> each.declaration().annotations().stream())
            .anyMatch(annotation -> CONTROLLERS.contains(annotation.simpleName()));
    Predicate<String> mapping = spring ? MAPPING.asMatchPredicate() : JAX_RS_PATH::equals;
    List<String> prefixes =
        type.lineage().stream()
            .map(each -> ownPaths(each, mapping))
            .filter(paths -> !paths.isEmpty())
            .findFirst()
            .orElse(spring ? List.of("") : List.of());
    Map<String, HttpEndpoint> bySignature = new LinkedHashMap<>();
    for (MethodSymbol method : type.allMethods().toList()) {
      String name = method.declaration().name();
      String signature =
          name
              + method.declaration().parameters().stream()
                  .map(it -> it.type().simpleName())
                  .toList();
      verbsOf(method, spring)
          .ifPresent(verbs ->
              bySignature.putIfAbsent(
                  signature,
                  new HttpEndpoint(
                      type.displayName() + "." + name,
                      implementationOf(method, type).declaration().nameSite(),
                      verbs,
                      pathsOf(method, mapping, prefixes),
                      BoundHeaders.of(
                          List.of(method, implementationOf(method, type)), type, application),
                      application)));
    }
    return bySignature.values().stream();
  }

  private static MethodSymbol implementationOf(MethodSymbol method, TypeSymbol type) {
    return method.owner().equals(type)
        ? method
        : type
            .methods(method.declaration().name(), method.declaration().parameters().size())
            .stream()
            .findFirst()
            .orElse(method);
  }

  /** Returns the verbs of an endpoint, and nothing for any other method. */
  private static Optional<List<String>> verbsOf(MethodSymbol method, boolean spring) {
    for (Annotation annotation : method.declaration().annotations()) {
      Matcher mapping = MAPPING.matcher(annotation.simpleName());
      if (spring && mapping.matches()) {
        String verb = mapping.group(1).toUpperCase(Locale.ROOT);
        return Optional.of(
            VERBS.contains(verb)
                ? List.of(verb)
                : ConstantTexts.in(annotation, method.owner(), "method"));
      } else if (!spring && VERBS.contains(annotation.simpleName())) {
        return Optional.of(List.of(annotation.simpleName()));
      }
    }
    return Optional.empty();
  }

  /** Returns the whole paths of an endpoint. One with a part that is not known matches nothing. */
  private List<UrlPath> pathsOf(
      MethodSymbol method, Predicate<String> mapping, List<String> prefixes) {
    List<String> own = written(method.declaration().annotations(), mapping, method.owner());
    return prefixes.stream()
        .flatMap(
            prefix -> (own.isEmpty() ? List.of("") : own).stream().map(it -> prefix + "/" + it))
        .map(application::resolve)
        .filter(path -> !path.contains(UrlPath.UNKNOWN))
        .flatMap(path -> contexts.stream().map(context -> UrlPath.of(context, path)))
        .distinct()
        .toList();
  }

  private static List<String> ownPaths(TypeSymbol type, Predicate<String> mapping) {
    return written(type.declaration().annotations(), mapping, type);
  }

  private static List<String> written(
      List<Annotation> annotations, Predicate<String> mapping, TypeSymbol scope) {
    return annotations.stream()
        .filter(annotation -> mapping.test(annotation.simpleName()))
        .flatMap(annotation -> AnnotationMembers.elements(annotation, "value", "path", "url"))
        .map(path -> ConstantTexts.of(path, scope).orElse(UrlPath.UNKNOWN))
        .toList();
  }
}
