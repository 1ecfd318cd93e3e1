package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.coverage.Endpoint.Role;
import dev.eoslint.analyzer.coverage.Endpoint.Use;
import dev.eoslint.analyzer.coverage.EndpointTable.Row;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.Frontend;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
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
  private final JavaProject project;
  private final SourceTree classPath;
  private final Receivers receivers;
  private final List<Endpoint> found = new ArrayList<>();

  private Inventory(SourceFile file, JavaProject project, SourceTree classPath) {
    this.syntax = new FileSyntax(project.parsed(file), project);
    this.project = project;
    this.classPath = classPath;
    this.receivers = new Receivers(syntax);
  }

  /**
   * Returns the endpoints in the main sources among {@code files}. Only files that mention Kafka
   * are parsed.
   *
   * @param classPath where the types that they name are looked for
   */
  public static List<Endpoint> of(
      Stream<SourceFile> files, SourceTree classPath, Frontend frontend) {
    Deferred<JavaProject> project = new Deferred<>(() -> projectOf(classPath, frontend));
    return files
        .filter(file -> file.matters() && !file.test())
        .filter(classPath.perhapsContaining(EndpointTable.words()))
        .flatMap(file -> new Inventory(file, project.get(), classPath).find())
        .toList();
  }

  /**
   * Returns a project of the files that mention Kafka, since no other can declare a member as a
   * client, and of those whose name may hide that of a client.
   */
  private static JavaProject projectOf(SourceTree classPath, Frontend frontend) {
    Stream<SourceFile> files =
        Stream.concat(
            classPath.files(FileKind.JAVA).stream().filter(SourceFile::matters),
            EndpointTable.typeNames()
                .flatMap(name -> classPath.javaFilesNamed(name).stream())
                .filter(file -> !file.matters() && !file.isInLibrary()));
    return new JavaProject(
        classPath.restrictedTo(files.toList()),
        frontend,
        type -> EndpointTable.hasType(type) || type.equals(RECORD));
  }

  /** Returns the main sources that name a listener annotation. No file is parsed. */
  public static Stream<SourceFile> filesWithListeners(SourceTree sources) {
    return sources.mattering(FileKind.JAVA).stream()
        .filter(file -> !file.test() && !file.isInLibrary())
        .filter(file ->
            EndpointTable.listenerAnnotations()
                .anyMatch(sources.text(file).withoutComments().content()::contains));
  }

  private Stream<Endpoint> find() {
    for (TypeSymbol symbol : syntax.types()) {
      TypeDeclaration type = symbol.declaration();
      if (type.kind() == TypeDeclaration.Kind.ANNOTATION) {
        addComposed(symbol);
      } else {
        addAnnotations(type.annotations(), type.site(), symbol);
        type.methods()
            .forEach(method -> addAnnotations(method.annotations(), method.site(), symbol));
        Stream.concat(
                type.fields().stream(),
                type.methods().stream()
                    .filter(method -> !method.isGenerated())
                    .flatMap(method -> method.parameters().stream()))
            .filter(variable -> STREAMS.contains(variable.type().simpleName()))
            .forEach(variable -> addAnnotations(variable.annotations(), type.site(), symbol));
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

  private void addAnnotations(List<Annotation> annotations, Site extent, TypeSymbol in) {
    for (Annotation annotation : annotations) {
      rowOf(annotation, in)
          .map(row ->
              new Endpoint(
                  row.role(),
                  row.broker(),
                  annotation.site(),
                  "@" + annotation.simpleName(),
                  memberAround(annotation.site()),
                  extent,
                  valueOf(annotation, in),
                  Use.ORDINARY))
          .ifPresent(found::add);
    }
  }

  private static Optional<Row> rowOf(Annotation annotation, TypeSymbol in) {
    return in.resolveName(annotation.name())
        .flatMap(Receivers::nameInTable)
        .flatMap(type -> EndpointTable.find(type, EndpointTable.ANNOTATION));
  }

  /** The files that use a composed annotation need not mention Kafka, so each counts as a whole. */
  private void addComposed(TypeSymbol composed) {
    String name = composed.declaration().name();
    List<Annotation> parts = composed.declaration().annotations();
    for (Row row : parts.stream().flatMap(each -> rowOf(each, composed).stream()).toList()) {
      for (SourceFile file : classPath.javaFilesPerhapsContaining(name)) {
        if (!file.test()
            && !file.path().equals(composed.file().path())
            && project.frontend().usesOneOf(file, Set.of(name))) {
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

  private void addUse(TypedExpression use) {
    if (use.expression() instanceof Expression.Creation creation) {
      use.likelyType()
          .flatMap(Receivers::nameInTable)
          .flatMap(type -> EndpointTable.find(type, EndpointTable.CONSTRUCTOR))
          .ifPresent(
              row -> add(row, creation, "new " + creation.type().simpleName(), Optional.empty()));
      return;
    }
    String method = use.expression().methodName().orElseThrow();
    String holder =
        use.receiver().flatMap(it -> it.expression().lastName()).map(it -> it + ".").orElse("");
    receivers
        .listed(use, method)
        .flatMap(type -> EndpointTable.find(type, method))
        .or(() -> EndpointTable.find(PRODUCER, "send").filter(any -> sendsRecord(use)))
        .ifPresent(row -> add(row, use.expression(), holder + method + "()", channel(row, use)));
  }

  /** Returns whether the argument shows a producer, where no declaration does. */
  private boolean sendsRecord(TypedExpression call) {
    return call.expression().isCallOf("send")
        && call.receiver().filter(scope -> receivers.typeOf(scope).isEmpty()).isPresent()
        && !CallStack.isOnSelf(call.expression())
        && call.arguments()
            .limit(1)
            .flatMap(argument -> receivers.typeOf(argument).stream())
            .anyMatch(type -> type.is(RECORD));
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
        .flatMap(type -> Receivers.listedAbove(type).stream())
        .anyMatch(client -> EndpointTable.find(client, method.name()).isPresent());
  }

  private Optional<String> channel(Row row, TypedExpression use) {
    return row.broker() == Endpoint.Broker.BINDER
        ? use.arguments().findFirst().flatMap(Inventory::text)
        : use.receiver().flatMap(TypedExpression::variable).flatMap(Inventory::channelOf);
  }

  /** Returns the channel on an emitter's variable, or on the parameter that is assigned to it. */
  private static Optional<String> channelOf(VariableSymbol emitter) {
    return Stream.concat(
            Stream.of(emitter),
            StepBack.toValues(emitter).stream().flatMap(value -> value.local().stream()))
        .flatMap(each -> each.declaration().annotations().stream())
        .filter(annotation -> annotation.simpleName().equals("Channel"))
        .flatMap(annotation -> valueOf(annotation, emitter.owner()).stream())
        .findFirst();
  }

  private static Optional<String> valueOf(Annotation annotation, TypeSymbol in) {
    return annotation.member("value").flatMap(value -> ConstantTexts.of(value, in));
  }

  private static Optional<String> text(TypedExpression code) {
    TypedExpression value = code.local().flatMap(VariableSymbol::initializer).orElse(code);
    return ConstantTexts.of(value.expression(), value.in());
  }

  private String memberAround(Site site) {
    String type =
        syntax.typesAround(site).stream()
            .map(each -> each.declaration().name())
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("");
    return syntax
        .methodAround(site)
        .map(method -> method.isConstructor() ? "new " + type : type + "." + method.name())
        .orElse(type);
  }
}
