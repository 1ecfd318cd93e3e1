package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Declarations;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.RequestKeys;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The request that a call of an annotated method of a client interface makes. */
final class AnnotatedRequest {

  /** The verb is given by the member {@code method} of the annotation. */
  private static final String BY_MEMBER = "METHOD";

  /** The verb is the first word of the text of the annotation. */
  private static final String BY_TEXT = "LINE";

  private static final Set<String> HEADER_PARAMETERS =
      Set.of("RequestHeader", "HeaderParam", "Header", "HeaderMap");

  private static final List<String> PATH_PARAMETERS = List.of("PathVariable", "PathParam", "Path");

  private static final List<String> HEADER_MEMBERS = List.of("headers", "name", "value");

  private final MethodSymbol method;
  private final Invocation invocation;
  private final Optional<String> contract;
  private final Draft draft = Draft.empty();

  /** The parameters that are meant for the template of a header. */
  private final Set<String> inTemplates = new HashSet<>();

  private AnnotatedRequest(Annotation request, MethodSymbol method, Invocation invocation) {
    this.method = method;
    this.contract = contractOf(request, method);
    this.invocation = invocation;
  }

  /**
   * Returns what is known of the request.
   *
   * @param annotation the annotation of the method that makes it a request
   * @param verb the verb that the catalogue has for it
   */
  static Draft of(Annotation annotation, String verb, MethodSymbol method, Invocation invocation) {
    AnnotatedRequest request = new AnnotatedRequest(annotation, method, invocation);
    request.verbAndAddress(annotation, verb);
    request.fixedHeaders();
    request.parameters();
    return request.draft;
  }

  private static Optional<String> contractOf(Annotation annotation, MethodSymbol method) {
    return method
        .owner()
        .resolveName(annotation.name())
        .map(JavaType::name)
        .flatMap(LibraryName.REQUEST_CONTRACT::partOf);
  }

  /**
   * Returns whether the client reads an annotation. Spring's contract for Feign ignores {@code
   * feign.Headers}, and Feign's own ignores {@code RequestHeader}.
   */
  private boolean isRead(Annotation annotation) {
    Optional<String> own = contractOf(annotation, method);
    return contract.isEmpty() || own.isEmpty() || own.equals(contract);
  }

  private void verbAndAddress(Annotation annotation, String verb) {
    Optional<AbstractValue> address = member(annotation, "value", "path", "url");
    if (verb.equals(BY_TEXT)) {
      address.flatMap(AbstractValue::text).ifPresent(this::requestLine);
      return;
    }
    draft.verb(
        verb.equals(BY_MEMBER)
            ? annotation
                .member("method")
                .map(AnnotatedRequest::constantName)
                .orElseGet(AbstractValue::opaque)
            : AbstractValue.of(Value.known(verb)));
    address.ifPresent(draft::url);
  }

  private void requestLine(String line) {
    String[] parts = line.strip().split("\\s+", 2);
    draft.verb(AbstractValue.of(Value.known(parts[0])));
    if (parts.length > 1) {
      draft.url(AbstractValue.of(Value.known(parts[1])));
    }
  }

  private static AbstractValue constantName(Expression written) {
    if (written instanceof Expression.ArrayCreation array && array.elements().size() == 1) {
      return constantName(array.elements().get(0));
    }
    return written
        .spelling()
        .map(name -> AbstractValue.of(Value.known(name)))
        .orElseGet(AbstractValue::opaque);
  }

  /** Looks for a key among the headers that annotations of method and interface give. */
  private void fixedHeaders() {
    method.declaration().annotations().forEach(this::fixedHeaders);
    method.owner().declaration().annotations().forEach(this::fixedHeaders);
  }

  private void fixedHeaders(Annotation annotation) {
    if (!LibraryName.HEADER_ANNOTATION.matches(annotation.simpleName())) {
      return;
    }
    HEADER_MEMBERS.stream()
        .flatMap(name -> annotation.member(name).stream())
        .flatMap(member -> elements(member).stream())
        .flatMap(element -> invocation.evaluate(element, method.owner()).text().stream())
        .forEach(header -> fixedHeader(header, annotation));
  }

  /** {@code name: value}, {@code name=value}, or the name alone; braces mark a template. */
  private void fixedHeader(String header, Annotation annotation) {
    String[] parts = header.split("[:=]", 2);
    List<Variable> parameters = method.declaration().parameters();
    List<AbstractValue> filling = new ArrayList<>();
    for (int index = 0; index < parameters.size(); index++) {
      Variable parameter = parameters.get(index);
      if (namesOf(parameter).anyMatch(name -> header.contains("{" + name + "}"))) {
        inTemplates.add(parameter.name());
        filling.add(invocation.argumentOrOpaque(index));
      }
    }
    if (!isRead(annotation)) {
      return;
    }
    Site site = annotation.site();
    AbstractValue value;
    if (parts.length == 2 && !parts[1].contains("{")) {
      value = AbstractValue.known(parts[1].strip(), site);
    } else if (parts.length == 2) {
      value = filling.isEmpty() ? AbstractValue.opaque() : Scalars.concatenation(filling);
    } else {
      value = invocation.derivedResult();
    }
    draft.header(AbstractValue.known(parts[0].strip(), site), value, site);
  }

  private Stream<String> namesOf(Variable parameter) {
    return Stream.concat(
        Stream.of(parameter.name()),
        parameter.annotations().stream()
            .flatMap(annotation -> member(annotation, "value", "name").stream())
            .flatMap(name -> name.text().stream()));
  }

  private void parameters() {
    List<Variable> parameters = method.declaration().parameters();
    int count = Math.min(parameters.size(), invocation.arguments().size());
    for (int index = 0; index < count; index++) {
      parameter(parameters.get(index), invocation.arguments().get(index));
    }
  }

  private void parameter(Variable parameter, AbstractValue argument) {
    Optional<Annotation> header =
        parameter.annotations().stream()
            .filter(annotation -> HEADER_PARAMETERS.contains(annotation.simpleName()))
            .findFirst();
    boolean isMap =
        parameter.type().simpleName().endsWith("Map")
            || parameter.type().simpleName().equals("HttpHeaders");
    if (header.isPresent() && !isRead(header.get())) {
      return;
    } else if (header.isPresent() && isMap) {
      new CallObjects(invocation).addHeaders(argument, draft);
    } else if (header.isPresent()) {
      AbstractValue name =
          member(header.get(), "value", "name")
              .orElseGet(() -> AbstractValue.known(parameter.name(), parameter.site()));
      draft.header(name, argument, invocation.site());
    } else if (!inTemplates.contains(parameter.name())
        && (IdempotencyNames.isKeyField(parameter.name())
            || Declarations.at(invocation).isKey(parameter.name()))) {
      String name =
          IdempotencyNames.promisesDeduplication(parameter.name())
              ? "Idempotency-Key"
              : parameter.name();
      draft.header(AbstractValue.known(name, parameter.site()), argument, invocation.site());
      draft.mark(Draft.Mark.KEY_OUTSIDE_HEADERS);
    } else if (RequestKeys.inBody(argument, invocation).isPresent()) {
      draft.body(argument);
    } else if (PATH_PARAMETERS.stream().anyMatch(parameter::hasAnnotation)) {
      draft.identity(
          Scalars.concatenation(
              List.of(draft.identity().orElse(CallObjects.constant("")), argument)));
    } else {
      draft.parameter(CallObjects.constant(parameter.name()), argument);
    }
  }

  private Optional<AbstractValue> member(Annotation annotation, String... names) {
    return List.of(names).stream()
        .flatMap(name -> annotation.member(name).stream())
        .flatMap(member -> elements(member).stream())
        .findFirst()
        .map(element -> invocation.evaluate(element, method.owner()));
  }

  private static List<Expression> elements(Expression member) {
    return member instanceof Expression.ArrayCreation array ? array.elements() : List.of(member);
  }
}
