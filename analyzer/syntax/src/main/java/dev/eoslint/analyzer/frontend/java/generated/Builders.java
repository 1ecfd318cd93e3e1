package dev.eoslint.analyzer.frontend.java.generated;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lombok's {@code @Builder} on types, constructors and static methods, and {@code @SuperBuilder}.
 */
record Builders(LombokNames names) {

  /** Lets the builder of a subclass set the fields that the builder of its superclass holds. */
  private static final String FILL = "$fill";

  private static final String TARGET = "$target";

  /**
   * A generated builder.
   *
   * @param type its class, with the members that the source declares in it
   * @param entryPoints {@code builder()} and, if requested, {@code toBuilder()}
   */
  record Builder(TypeDeclaration type, List<Method> entryPoints) {}

  /** An annotation, and the constructor or static method that it is on, if not on the type. */
  private record Request(TypeDeclaration owner, Annotation annotation, Optional<Method> target) {

    List<Variable> properties() {
      return target.map(Method::parameters).orElseGet(() -> Constructors.all(owner));
    }

    boolean isSuperBuilder() {
      return annotation.simpleName().equals("SuperBuilder");
    }

    Optional<TypeName> parent() {
      return owner.extended().stream().filter(parent -> isSuperBuilder()).findFirst();
    }

    TypeName product() {
      return target.map(Method::returnType).orElseGet(() -> code().type(owner.name()));
    }

    TypeName builder() {
      return code().type(option("builderClassName", product().simpleName() + "Builder"));
    }

    String setter(String property) {
      String prefix = option("setterPrefix", "");
      return prefix.isEmpty() ? property : prefix + Words.capitalized(property);
    }

    String option(String member, String otherwise) {
      return AnnotationMembers.strings(annotation, member).stream()
          .filter(text -> !text.isEmpty())
          .findFirst()
          .orElse(otherwise);
    }

    GeneratedCode code() {
      return new GeneratedCode(annotation.site());
    }
  }

  List<Builder> of(TypeDeclaration type) {
    List<Request> requests = new ArrayList<>();
    names
        .find(type.annotations(), "Builder")
        .or(() -> names.find(type.annotations(), "SuperBuilder"))
        .ifPresent(annotation -> requests.add(new Request(type, annotation, Optional.empty())));
    for (Method method : type.methods()) {
      if (method.isConstructor() || method.isStatic()) {
        names
            .find(method.annotations(), "Builder")
            .ifPresent(
                annotation -> requests.add(new Request(type, annotation, Optional.of(method))));
      }
    }
    Map<String, Builder> byName = new LinkedHashMap<>();
    requests.forEach(request ->
        byName.putIfAbsent(
            request.builder().name(), new Builder(builderClass(request), entryPoints(request))));
    return List.copyOf(byName.values());
  }

  private TypeDeclaration builderClass(Request request) {
    GeneratedCode code = request.code();
    String name = request.builder().name();
    Optional<TypeDeclaration> written =
        request.owner().memberTypes().stream()
            .filter(member -> member.name().equals(name))
            .findFirst();
    List<Variable> fields = new ArrayList<>(written.map(TypeDeclaration::fields).orElse(List.of()));
    List<Method> generated = new ArrayList<>();
    for (Variable property : request.properties()) {
      if (isSingularMap(property)) {
        fields.add(entries(property, code));
        generated.addAll(putters(property, request));
        continue;
      }
      if (fields.stream().noneMatch(field -> field.name().equals(property.name()))) {
        fields.add(collected(property));
      }
      generated.add(
          code.method(
              request.setter(property.name()),
              List.of(code.parameter(property)),
              request.builder(),
              List.of(
                  code.assign(property.name(), code.name(property.name())), code.giveBackThis())));
      generated.addAll(adders(property, request));
    }
    generated.add(
        code.method(
            request.option("buildMethodName", "build"),
            List.of(),
            request.product(),
            List.of(code.giveBack(product(request)))));
    if (request.isSuperBuilder()) {
      generated.add(fill(request));
    }
    List<Method> methods = new ArrayList<>(written.map(TypeDeclaration::methods).orElse(List.of()));
    methods.addAll(written.map(type -> undeclared(generated, type)).orElse(generated));
    return new TypeDeclaration(
        written.map(TypeDeclaration::site).orElse(code.site()),
        written.map(TypeDeclaration::nameSite).orElse(code.site()),
        TypeDeclaration.Kind.CLASS,
        name,
        request.owner().typeParameters(),
        request
            .parent()
            .map(parent -> code.type(parent.name() + "." + parent.simpleName() + "Builder"))
            .stream()
            .toList(),
        List.of(),
        fields,
        methods,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Set.of("public", "static"),
        List.of());
  }

  private static List<Method> entryPoints(Request request) {
    GeneratedCode code = request.code();
    Expression builder = code.create(request.builder(), List.of());
    List<Method> methods = new ArrayList<>();
    methods.add(
        code.staticMethod(
            request.option("builderMethodName", "builder"),
            List.of(),
            request.builder(),
            List.of(code.giveBack(builder))));
    // Inherited fields are in another file, and a copy without them would look like a new entity.
    if (AnnotationMembers.isTrue(request.annotation(), "toBuilder") && !request.isSuperBuilder()) {
      for (Variable property : request.properties()) {
        builder =
            code.call(
                builder, request.setter(property.name()), List.of(code.ofThis(property.name())));
      }
      methods.add(
          code.method("toBuilder", List.of(), request.builder(), List.of(code.giveBack(builder))));
    }
    return undeclared(methods, request.owner());
  }

  private static List<Method> undeclared(List<Method> generated, TypeDeclaration type) {
    return generated.stream()
        .filter(method -> type.methods(method.name(), method.parameters().size()).isEmpty())
        .toList();
  }

  /**
   * What is not given stays {@code null} or zero, unless {@code Builder.Default} keeps its value.
   */
  private Variable collected(Variable field) {
    Optional<Expression> initial =
        names.has(field.annotations(), "Singular")
            ? Optional.empty()
            : field
                .initialiser()
                .filter(value -> names.has(field.annotations(), "Default"))
                .or(() -> Optional.of(unset(field)));
    return new Variable(
        field.site(), field.name(), field.type(), initial, Set.of("private"), List.of());
  }

  private static Expression unset(Variable field) {
    return field.type().arrayDepth() == 0 && Set.of("int", "long").contains(field.type().name())
        ? new Expression.Literal(field.site(), Expression.LiteralKind.INT, "0")
        : new Expression.Literal(field.site(), Expression.LiteralKind.NULL, "null");
  }

  private boolean isSingularMap(Variable property) {
    return names.has(property.annotations(), "Singular")
        && property.type().simpleName().equals("Map")
        && property.type().arguments().size() == 2;
  }

  private static Variable entries(Variable map, GeneratedCode code) {
    return new Variable(
        map.site(),
        map.name(),
        map.type(),
        Optional.of(code.create(code.type("java.util.LinkedHashMap"), List.of())),
        Set.of("private"),
        List.of());
  }

  /** {@code @Singular} on a map: one method adds an entry, and one adds all of another map. */
  private List<Method> putters(Variable map, Request request) {
    GeneratedCode code = request.code();
    List<Variable> entry =
        List.of(
            new Variable(
                map.site(),
                "key",
                map.type().arguments().get(0),
                Optional.empty(),
                Set.of(),
                List.of()),
            new Variable(
                map.site(),
                "value",
                map.type().arguments().get(1),
                Optional.empty(),
                Set.of(),
                List.of()));
    return Stream.concat(
            Stream.of(passing(map.name(), List.of(code.parameter(map)), "putAll", map, request)),
            singularOf(map).map(name -> passing(name, entry, "put", map, request)))
        .toList();
  }

  private static Method passing(
      String name, List<Variable> parameters, String method, Variable map, Request request) {
    GeneratedCode code = request.code();
    Expression call =
        code.call(
            code.ofThis(map.name()),
            method,
            parameters.stream().map(each -> code.name(each.name())).toList());
    return code.method(
        request.setter(name),
        parameters,
        request.builder(),
        List.of(new Statement.ExpressionStatement(code.site(), call), code.giveBackThis()));
  }

  private Stream<String> singularOf(Variable collection) {
    return names.find(collection.annotations(), "Singular").stream()
        .flatMap(singular ->
            Stream.concat(
                    AnnotationMembers.strings(singular, "value").stream(),
                    Stream.of(
                        collection
                            .name()
                            .replaceFirst("ies$", "y")
                            .replaceFirst("(?<=ss|x|ch|sh|us)es$|s$", "")))
                .limit(1));
  }

  /**
   * {@code @Singular}: the chain goes on, the element is stored out of sight, and the content of
   * the collection becomes unknown.
   */
  private List<Method> adders(Variable collection, Request request) {
    GeneratedCode code = request.code();
    String plural = collection.name();
    List<Variable> element =
        Collections.nCopies(
            Math.max(1, collection.type().arguments().size()), code.parameter(collection));
    return singularOf(collection)
        .map(name ->
            code.method(
                request.setter(name),
                element,
                request.builder(),
                List.of(
                    new Statement.ExpressionStatement(
                        code.site(),
                        new Expression.Assignment(
                            code.site(),
                            new Expression.Select(
                                code.site(), new Expression.Unsupported(code.site()), plural),
                            "=",
                            code.name(plural))),
                    code.assign(plural, new Expression.Unsupported(code.site())),
                    code.giveBackThis())))
        .toList();
  }

  private Expression product(Request request) {
    GeneratedCode code = request.code();
    if (request.isSuperBuilder()) {
      return code.call(
          new Expression.This(code.site(), Optional.empty()),
          FILL,
          List.of(code.create(request.product(), List.of())));
    }
    List<Expression> values =
        request.properties().stream()
            .map(each ->
                isSingularMap(each)
                    ? code.create(
                        code.type("java.util.LinkedHashMap"), List.of(code.ofThis(each.name())))
                    : code.ofThis(each.name()))
            .toList();
    return request
        .target()
        .filter(Method::isStatic)
        .map(factory -> code.call(code.name(request.owner().name()), factory.name(), values))
        .orElseGet(() -> code.create(request.product(), values));
  }

  private static Method fill(Request request) {
    GeneratedCode code = request.code();
    Expression target = code.name(TARGET);
    List<Expression> steps = new ArrayList<>();
    request
        .parent()
        .ifPresent(parent ->
            steps.add(
                code.call(
                    new Expression.Super(code.site(), Optional.empty()), FILL, List.of(target))));
    for (Variable field : request.properties()) {
      steps.add(
          new Expression.Assignment(
              code.site(),
              new Expression.Select(code.site(), target, field.name()),
              "=",
              code.ofThis(field.name())));
    }
    List<Statement> body = new ArrayList<>();
    steps.forEach(step -> body.add(new Statement.ExpressionStatement(code.site(), step)));
    body.add(code.giveBack(target));
    Variable parameter =
        new Variable(
            code.site(), TARGET, code.type("Object"), Optional.empty(), Set.of(), List.of());
    return code.method(FILL, List.of(parameter), request.product(), body);
  }
}
