package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.coverage.Endpoint.Role;
import dev.eoslint.analyzer.coverage.Endpoint.Use;
import dev.eoslint.analyzer.coverage.EndpointTable.Row;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists where code consumes or sends. It executes nothing and asks no dialect, so it also finds
 * what those miss.
 */
public final class Inventory {
  private static final String PRODUCER = "org.apache.kafka.clients.producer.Producer";
  private static final String RECORD = PRODUCER + "Record";

  private static final Set<String> STREAMS = Set.of("Multi", "Publisher", "PublisherBuilder");

  private final FileSyntax syntax;
  private final DeclaredTypes types;
  private final Receivers receivers;
  private final List<Endpoint> found = new ArrayList<>();

  private Inventory(FileSyntax syntax, DeclaredTypes types) {
    this.syntax = syntax;
    this.types = types;
    this.receivers = new Receivers(syntax, types);
  }

  /**
   * Returns the endpoints in the main sources among {@code files}. Only files that mention Kafka
   * are parsed.
   *
   * @param classPath where the types that they name are looked for
   */
  public static List<Endpoint> of(
      Stream<SourceFile> files, SourceTree classPath, Frontend frontend) {
    DeclaredTypes types = new DeclaredTypes(classPath, frontend);
    return files
        .filter(file -> file.matters() && !file.test())
        .filter(classPath.perhapsContaining(EndpointTable.words()))
        .flatMap(file -> new Inventory(new FileSyntax(frontend.parse(file)), types).find())
        .toList();
  }

  /** Returns the main sources that name a listener annotation. No file is parsed. */
  public static Stream<SourceFile> filesWithListeners(SourceTree sources) {
    return sources.mattering(FileKind.JAVA).stream()
        .filter(file -> !file.test() && !file.isInLibrary())
        .filter(
            file ->
                EndpointTable.listenerAnnotations()
                    .anyMatch(sources.text(file).withoutComments().content()::contains));
  }

  private Stream<Endpoint> find() {
    for (TypeDeclaration type : syntax.types()) {
      if (type.kind() == TypeDeclaration.Kind.ANNOTATION) {
        addComposed(type);
      } else {
        addAnnotations(type.annotations(), type.site());
        type.methods().forEach(method -> addAnnotations(method.annotations(), method.site()));
        Stream.concat(
                type.fields().stream(),
                type.methods().stream()
                    .filter(method -> !method.isGenerated())
                    .flatMap(method -> method.parameters().stream()))
            .filter(variable -> STREAMS.contains(variable.type().simpleName()))
            .forEach(variable -> addAnnotations(variable.annotations(), type.site()));
      }
    }
    syntax.uses().forEach(this::addUse);
    return found.stream().filter(endpoint -> endpoint.role() != Role.REPLY || replies(endpoint));
  }

  /** The same annotation serves WebSocket and JMS handlers. */
  private boolean replies(Endpoint reply) {
    return found.stream()
        .anyMatch(other -> other.role() == Role.LISTENER && other.extent().contains(reply.site()));
  }

  private void addAnnotations(List<Annotation> annotations, Site extent) {
    for (Annotation annotation : annotations) {
      rowOf(annotation)
          .map(
              row ->
                  new Endpoint(
                      row.role(),
                      row.broker(),
                      annotation.site(),
                      "@" + annotation.simpleName(),
                      memberAround(annotation.site()),
                      extent,
                      annotation.member("value").flatMap(this::text),
                      Use.ORDINARY))
          .ifPresent(found::add);
    }
  }

  private Optional<Row> rowOf(Annotation annotation) {
    return types
        .listed(annotation.name(), syntax.file())
        .flatMap(type -> EndpointTable.find(type, EndpointTable.ANNOTATION));
  }

  /** The files that use a composed annotation need not mention Kafka, so each counts as a whole. */
  private void addComposed(TypeDeclaration composed) {
    String name = composed.name();
    for (Row row : composed.annotations().stream().flatMap(each -> rowOf(each).stream()).toList()) {
      for (SourceFile file : types.sources().javaFilesPerhapsContaining(name)) {
        if (!file.test()
            && !file.path().equals(syntax.file().path())
            && types.frontend().usesOneOf(file, Set.of(name))) {
          found.add(
              new Endpoint(
                  row.role(),
                  row.broker(),
                  Site.startOf(file.path()),
                  "@" + name,
                  file.name(),
                  new Site(file.path(), 1, 1, Integer.MAX_VALUE, 1),
                  Optional.empty(),
                  Use.ORDINARY));
        }
      }
    }
  }

  private void addUse(Expression use) {
    if (use instanceof Expression.Call call) {
      receivers
          .listed(call.scope(), call.name(), call.site())
          .flatMap(type -> EndpointTable.find(type, call.name()))
          .or(() -> sendOfRecord(call))
          .ifPresent(row -> add(row, call, nameOf(call.scope(), call.name()), channel(row, call)));
    } else if (use instanceof Expression.MethodReference reference) {
      Optional<Expression> scope = Optional.of(reference.scope());
      receivers
          .listed(scope, reference.name(), reference.site())
          .flatMap(type -> EndpointTable.find(type, reference.name()))
          .ifPresent(
              row -> add(row, use, nameOf(scope, reference.name()), channelOf(reference.scope())));
    } else if (use instanceof Expression.Creation creation) {
      types
          .listed(creation.type().name(), syntax.file())
          .flatMap(type -> EndpointTable.find(type, EndpointTable.CONSTRUCTOR))
          .ifPresent(row -> add(row, use, "new " + creation.type().simpleName(), Optional.empty()));
    }
  }

  /** Where no declaration shows the receiver, the argument does. */
  private Optional<Row> sendOfRecord(Expression.Call call) {
    boolean sendsRecord =
        call.name().equals("send")
            && call.scope()
                .filter(scope -> !(scope instanceof Expression.This))
                .filter(scope -> receivers.typeOf(scope).isEmpty())
                .isPresent()
            && call.arguments().stream()
                .limit(1)
                .flatMap(argument -> receivers.typeOf(argument).stream())
                .anyMatch(
                    type ->
                        DeclaredTypes.meanings(type.name().name(), type.file()).contains(RECORD));
    return sendsRecord ? EndpointTable.find(PRODUCER, "send") : Optional.empty();
  }

  private void add(Row row, Expression use, String name, Optional<String> channel) {
    Site site = use.site();
    Optional<Method> method = syntax.methodAround(site);

    found.add(
        new Endpoint(
            row.role(),
            row.broker(),
            site,
            name,
            memberAround(site),
            method.map(Method::site).orElse(site),
            channel,
            useOf(use, method)));
  }

  private Use useOf(Expression use, Optional<Method> around) {
    if (around.filter(syntax::isDead).isPresent()) {
      return Use.DEAD;
    } else if (around.filter(this::implementsClient).isPresent()) {
      return Use.FORWARDING;
    }
    return syntax.isStatement(use) ? Use.RESULT_DISCARDED : Use.ORDINARY;
  }

  private boolean implementsClient(Method method) {
    return syntax.typesAround(method.site()).stream()
        .limit(1)
        .flatMap(
            type -> types.listedAbove(new DeclaredTypes.Declared(type, syntax.file())).stream())
        .anyMatch(client -> EndpointTable.find(client, method.name()).isPresent());
  }

  private Optional<String> channel(Row row, Expression.Call call) {
    return row.broker() == Endpoint.Broker.BINDER
        ? call.arguments().stream().findFirst().flatMap(this::text)
        : call.scope().flatMap(this::channelOf);
  }

  /** An emitter has its channel on its field, or on a parameter of the same name. */
  private Optional<String> channelOf(Expression emitter) {
    Optional<Variable> variable = receivers.variable(emitter);
    Stream<Variable> parameters =
        syntax.typesAround(emitter.site()).stream()
            .flatMap(type -> type.methods().stream())
            .flatMap(method -> method.parameters().stream())
            .filter(each -> variable.filter(it -> it.name().equals(each.name())).isPresent());
    return Stream.concat(variable.stream(), parameters)
        .flatMap(each -> each.annotations().stream())
        .filter(annotation -> annotation.simpleName().equals("Channel"))
        .flatMap(annotation -> annotation.member("value").flatMap(this::text).stream())
        .findFirst();
  }

  private Optional<String> text(Expression expression) {
    Expression value =
        receivers.variable(expression).flatMap(Variable::initialiser).orElse(expression);
    return value instanceof Expression.Literal literal
        ? Optional.of(literal.text())
        : Optional.empty();
  }

  private String memberAround(Site site) {
    String type =
        syntax.typesAround(site).stream()
            .map(TypeDeclaration::name)
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("");
    return syntax
        .methodAround(site)
        .map(method -> method.isConstructor() ? "new " + type : type + "." + method.name())
        .orElse(type);
  }

  private static String nameOf(Optional<Expression> receiver, String method) {
    Expression scope = receiver.orElse(null);
    if (scope instanceof Expression.Name name) {
      return name.identifier() + "." + method + "()";
    }
    return (scope instanceof Expression.Select select ? select.name() + "." : "") + method + "()";
  }
}
