package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.CallOutcome;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.call.RequestKeys;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.guard.StoredReads;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The steps of a call that fill in a request or send it. */
public record RequestSteps(
    Invocation invocation,
    CallObjects objects,
    Draft draft,
    CallOutcome outcome,
    EffectReporter reporter,
    RequestInterceptors interceptors) {

  private static final String HEADERS = "org.springframework.http.HttpHeaders";
  private static final String URI_BUILDER = "org.springframework.web.util.UriComponentsBuilder";

  private static final Set<String> ENTITIES =
      Set.of("org.springframework.http.HttpEntity", "org.springframework.http.RequestEntity");

  /** Parts of requests: one whose making was not seen may hold anything. */
  private static final Set<String> REQUEST_PARTS =
      Set.of(
          "org.springframework.http.HttpEntity",
          "org.springframework.http.RequestEntity",
          HEADERS,
          "org.springframework.util.MultiValueMap");

  private static final Set<String> MEDIA_TYPES = Set.of("okhttp3.MediaType");

  public void execute(RowStep step) {
    switch (step.kind()) {
      case VERB -> verb(step);
      case URL -> objects.argument(step, 0).ifPresent(this::url);
      case VARIABLES -> variables(step.operands().get(0).index());
      case HEADER -> objects.argument(step, 0).ifPresent(name -> header(name, step));
      case HEADERS -> headers(step);
      case DROPS_HEADER ->
          objects
              .argument(step, 0)
              .map(AbstractValue::text)
              .orElse(Optional.of(""))
              .ifPresent(new RequestKeys(draft)::dropHeader);
      case CONDITION ->
          draft.header(
              CallObjects.constant("If-Match"), invocation.argumentOrOpaque(0), invocation.site());
      case BODY -> body(step);
      case REQUEST -> request(step);
      case FILLS_IN -> fillIn(step.text());
      case FAMILY -> draft.family(step.text());
      case CALLED -> draft.call(step.text().replace("*", invocation.method()));
      case KEY -> objects.argument(step, 0).ifPresent(this::key);
      case SENDS -> send();
      case SENDS_IF_DROPPED -> {
        // Only the statement around the call shows that.
      }
      case CALLS -> call(step);
      case WRITES_BODY -> sendBody();
      case READS_ANSWER -> {
        if (!draft.has(Draft.Mark.SENT)) {
          send();
          draft.mark(Draft.Mark.SENT);
        }
      }
      default -> throw new IllegalStateException("No step of a request: " + step.kind());
    }
  }

  // ------------------------------------------------------------------ what is sent

  private void verb(RowStep step) {
    switch (step.text()) {
      case "" -> objects.argument(step, 0).ifPresent(draft::verb);
      case "by-document" -> objects.argument(step, 0).ifPresent(this::verbOfDocument);
      case "by-name" -> draft.verb(CallObjects.constant(invocation.method()));
      case "by-prefix" -> draft.verb(CallObjects.constant(invocation.method().replace("Abs", "")));
      case "by-suffix" ->
          draft.verb(CallObjects.constant(invocation.method().replace("prepare", "")));
      case "by-type" ->
          draft.verb(
              CallObjects.constant(
                  invocation
                      .type()
                      .map(type -> type.simpleName().substring("Http".length()))
                      .orElse("")));
      default -> draft.verb(CallObjects.constant(step.text()));
    }
  }

  /** What a document of GraphQL does is said by its first word; a query may leave it out. */
  private void verbOfDocument(AbstractValue document) {
    draft.verb(
        document
            .text()
            .map(text -> text.strip().startsWith("mutation") ? "POST" : "GET")
            .map(CallObjects::constant)
            .orElseGet(AbstractValue::opaque));
  }

  private void url(AbstractValue argument) {
    AbstractValue value =
        objects.isClosure(argument) ? objects.runOnNew(argument, URI_BUILDER) : argument;
    Optional<Draft> built = objects.draftOf(value);
    if (built.isPresent()) {
      built.get().base().ifPresent(draft::url);
      built.get().url().ifPresent(draft::url);
      built.get().urlVariables().ifPresent(draft::urlVariables);
    } else {
      draft.url(value);
    }
  }

  private void variables(int first) {
    List<AbstractValue> given = invocation.arguments().stream().skip(first).toList();
    if (!given.isEmpty()) {
      draft.urlVariables(
          objects.mapOf(given.get(0)).isPresent()
              ? given.get(0)
              : invocation
                  .state()
                  .reference(new HeapObject.Sequence(given, true, Optional.empty())));
    }
  }

  private void header(AbstractValue name, RowStep step) {
    draft.header(
        name,
        objects.argument(step, 1).map(objects::headerValue).orElseGet(AbstractValue::opaque),
        invocation.site());
  }

  private void headers(RowStep step) {
    if (step.operands().isEmpty()) {
      List<AbstractValue> all = invocation.arguments();
      for (int index = 0; index + 1 < all.size(); index += 2) {
        draft.header(all.get(index), all.get(index + 1), invocation.site());
      }
      return;
    }
    Optional<AbstractValue> argument = objects.argument(step, 0);
    if (argument.filter(objects::isClosure).isPresent()) {
      AbstractValue headers = objects.emptyObject(HEADERS);
      objects.run(argument.get(), headers);
      objects.draftOf(headers).ifPresent(draft::add);
    } else if (isMethodReference() && argument.flatMap(objects::draftOf).isEmpty()) {
      // As in headers.forEach(post::addHeader), which copies headers and chooses no key.
      draft.mark(Draft.Mark.UNKNOWN_HEADERS);
    } else {
      argument.ifPresent(headers -> objects.addHeaders(headers, draft));
    }
  }

  private boolean isMethodReference() {
    return Syntax.expressionsAround(invocation.site(), invocation.frame()).stream()
        .anyMatch(code ->
            code instanceof Expression.MethodReference && code.site().equals(invocation.site()));
  }

  private void body(RowStep step) {
    Optional<AbstractValue> first =
        objects.arguments(step).stream().filter(value -> !isMediaType(value)).findFirst();
    if (first.isEmpty()) {
      return;
    }
    AbstractValue body = first.get();
    Optional<Draft> built = objects.draftOf(body);
    if (step.text().equals("plain")
        && objects.typeOf(body).filter(ENTITIES::contains).isPresent()) {
      built.flatMap(Draft::body).ifPresent(draft::body);
    } else if (built.isPresent()) {
      draft.add(built.get());
    } else if (isUnseenPart(body) || objects.isClosure(body)) {
      draft.markUnseen();
    } else if (!(body instanceof AbstractValue.Null)) {
      draft.body(body);
      objects
          .mapOf(body)
          .map(form -> form.entries().get(Draft.GRANT))
          .ifPresent(grant ->
              draft.header(CallObjects.constant(Draft.GRANT), grant.value(), grant.site()));
    }
  }

  private boolean isMediaType(AbstractValue value) {
    return objects.typeOf(value).filter(MEDIA_TYPES::contains).isPresent();
  }

  private boolean isUnseenPart(AbstractValue value) {
    return objects.typeOf(value).filter(REQUEST_PARTS::contains).isPresent();
  }

  /**
   * Takes over the request that is an argument; an address alone is none. Where the step names a
   * type, the argument may be a lambda that fills in an object of it.
   */
  private void request(RowStep step) {
    for (AbstractValue argument : objects.arguments(step)) {
      Optional<Draft> built = filledIn(argument, step);
      if (built.isPresent()) {
        draft.add(built.get());
      } else if (argument instanceof AbstractValue.Scalar) {
        draft.url(argument);
      } else if (!step.text().isEmpty()) {
        draft.markUnseen();
      }
    }
  }

  /** Takes over what lambdas among the arguments say of the message that they get. */
  private void fillIn(String type) {
    for (AbstractValue closure :
        invocation.arguments().stream().filter(objects::isClosure).toList()) {
      AbstractValue message = objects.emptyObject(type);
      AbstractValue returned = objects.run(closure, message);
      objects.draftOf(message).ifPresent(draft::add);
      objects.draftOf(returned).ifPresent(draft::add);
    }
  }

  private Optional<Draft> filledIn(AbstractValue argument, RowStep step) {
    if (step.text().isEmpty() || !objects.isClosure(argument)) {
      return objects.draftOf(argument);
    }
    AbstractValue filled = objects.emptyObject(step.text());
    AbstractValue returned = objects.run(argument, filled);
    return objects.draftOf(returned).or(() -> objects.draftOf(filled));
  }

  private void key(AbstractValue key) {
    String call = EffectReporter.callOf(invocation);
    String holder = "the key passed to '%s'".formatted(call);
    if (LibraryName.IDEMPOTENCY_KEY_SETTER.matches(call)) {
      new RequestKeys(draft).key(holder, key, invocation.site());
    } else {
      new RequestKeys(draft).uniqueId(holder, key, invocation.site());
    }
  }

  // ------------------------------------------------------------------ that it is sent

  private void sendBody() {
    if (draft.verb().filter("GET"::equals).isPresent()) {
      draft.verb(CallObjects.constant("POST"));
    }
    send();
    draft.mark(Draft.Mark.SENT);
  }

  private void send() {

    Optional<Draft.Deferred> deferred = draft.deferred();
    WriteDescription write =
        deferred
            .map(Draft.Deferred::write)
            .map(waiting -> draft.protecting(waiting, invocation))
            .orElseGet(() -> HttpRequests.describe(draft, invocation));
    reporter.happens(
        deferred.map(Draft.Deferred::kind).orElse(EffectKind.HTTP),
        outcome.call(),
        IgnoredKeys.considered(
            interceptors.considered(write, draft.family(), invocation), draft, invocation),
        invocation);
    if (draft.verb().equals(Optional.of("GET"))
        && draft.url().isPresent()
        && KafkaTransactions.surround(invocation)) {
      outcome.returns(
          StoredReads.readFrom(
              new RequestPath(draft, invocation.state()).place(), outcome.result(), invocation));
    }
  }

  /** Calls an operation of a service; what it is given tells its name, or else the method does. */
  private void call(RowStep step) {
    RequestKeys.keyedAmong(objects.arguments(step), invocation).forEach(draft::body);
    if (draft.isPartlyUnseen()) {
      outcome.report(
          EffectKind.REMOTE_CALL,
          WriteDescription.unknown(
                  OperationName.of(invocation.method()).namesAct()
                      ? Basis.UNKNOWN_CONTENT
                      : Basis.UNKNOWN_EFFECT)
              .carrying(draft.keys(invocation)));
      return;
    }
    String name =
        step.operands().isEmpty()
            ? invocation.method()
            : invocation.arguments().stream()
                .flatMap(argument -> objects.typeOf(argument).stream())
                .map(Words::afterLastDot)
                .findFirst()
                .orElse("");
    WriteDescription write = OperationName.of(name).describe(invocation);

    outcome.report(
        EffectKind.REMOTE_CALL,
        interceptors.considered(draft.protecting(write, invocation), draft.family(), invocation));
  }
}
