package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The headers that the framework hands to an endpoint.
 *
 * @param names those of its parameters; {@link UrlPath#UNKNOWN} for one that was not resolved
 * @param hasRequest whether it also gets the request or all headers, and so can read any
 */
record BoundHeaders(List<String> names, boolean hasRequest) {

  private static final Set<String> BINDINGS = Set.of("RequestHeader", "HeaderParam", "RestHeader");

  private static final Pattern REQUEST =
      Pattern.compile(
          "\\w*(Servlet|Web|Http|Server)Request|ServerWebExchange|HttpHeaders|(Http|Request)Entity"
              + "|(Routing|ContainerRequest)Context");

  /** A variable, and the class whose constants its annotations can use. */
  private record Input(Variable variable, TypeSymbol owner) {

    Stream<Annotation> bindings() {
      return variable.annotations().stream().filter(each -> BINDINGS.contains(each.simpleName()));
    }

    boolean isRequest() {
      String type = variable.type().simpleName();
      return REQUEST.matcher(type).matches()
          || (type.endsWith("Map") && bindings().findAny().isPresent());
    }

    /** Without a name, Spring takes that of the parameter, and Quarkus hyphenates it. */
    String nameIn(Annotation binding) {
      return AnnotationMembers.elements(binding, "value", "name")
          .findFirst()
          .map(name -> ConstantTexts.of(name, owner).orElse(UrlPath.UNKNOWN))
          .orElse(
              binding.simpleName().equals("RestHeader")
                  ? String.join("-", Words.of(variable.name()))
                  : variable.name());
    }
  }

  /**
   * Reads the parameters of an endpoint, and what its class binds for all endpoints.
   *
   * @param declarations its method, in the interface and in the class
   */
  static BoundHeaders of(
      List<MethodSymbol> declarations, TypeSymbol type, Application application) {
    Stream<Input> parameters =
        Stream.concat(
                declarations.stream(),
                type.allMethods()
                    .filter(method -> method.declaration().hasAnnotation("ModelAttribute")))
            .flatMap(method ->
                method.declaration().parameters().stream()
                    .map(each -> new Input(each, method.owner())));
    Stream<Input> fields =
        type.lineage().stream()
            .flatMap(TypeSymbol::declaredFields)
            .map(field -> new Input(field.declaration(), field.owner()));
    List<Input> inputs = Stream.concat(parameters, fields).toList();
    return new BoundHeaders(
        inputs.stream()
            .filter(input -> !input.isRequest())
            .flatMap(input -> input.bindings().map(input::nameIn))
            .map(application::resolve)
            .toList(),
        inputs.stream().anyMatch(Input::isRequest));
  }

  boolean include(HeaderName header) {
    return names.stream().anyMatch(header::is);
  }

  boolean haveUnknownName() {
    return names.stream().anyMatch(name -> name.contains(UrlPath.UNKNOWN));
  }
}
