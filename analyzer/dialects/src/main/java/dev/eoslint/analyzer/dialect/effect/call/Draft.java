package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Deferred;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What calls have said so far of a request or statement. */
public final class Draft {

  /** The field of a form by which OAuth requests for tokens are known. */
  public static final String GRANT = "grant_type";

  private static final String VERB = "verb";
  private static final String URL = "url";
  private static final String BASE = "base url";
  private static final String BODY = "body";

  private static final String URL_VARIABLES = "url variables";
  private static final String UNSEEN = "partly unseen";
  private static final String FAMILY = "client family";
  private static final String CALL = "call";
  private static final String SQL = "sql";
  private static final String PARAMETER = "parameter ";
  private static final String IDENTITY = "identity";
  private static final String NAME = "name";
  private static final String WHOLE_NAME = "whole name";
  private static final String KIND = "kind of effect";
  private static final String ACCUMULATES = "accumulates";
  private static final String CONDITION = "condition";
  private static final String CONDITION_KIND = "condition kind";
  private static final String CONDITION_GROUNDS = "condition grounds";

  private static final String DEFERRED = "deferred effect";
  private static final String DEFERRED_REASON = "deferred reason";
  private static final String DEFERRED_BASIS = "deferred basis";
  private static final String DEFERRED_REPETITION = "deferred repetition";

  private static final Set<String> VERBS =
      Set.of("GET", "HEAD", "OPTIONS", "TRACE", "POST", "PUT", "PATCH", "DELETE");

  private final Map<String, AbstractValue> attributes;

  private Draft(Map<String, AbstractValue> attributes) {
    this.attributes = new LinkedHashMap<>(attributes);
  }

  public static Draft empty() {
    return new Draft(Map.of());
  }

  public static Draft of(LibraryObject object) {
    return new Draft(object.attributes());
  }

  /** Returns what has been said, as attributes of a library object. */
  public Map<String, AbstractValue> attributes() {
    return attributes;
  }

  /** Takes over what {@code other} says. */
  public void add(Draft other) {
    other.attributes.forEach((name, value) -> {
      if (!name.equals(Mark.LASTING.name())) {
        attributes.put(name, value);
      }
    });
  }

  public Optional<String> verb() {
    return text(VERB);
  }

  /** Sets the verb; a value that is known to be something else changes nothing. */
  public void verb(AbstractValue verb) {
    Optional<String> text = verb.text().map(known -> known.toUpperCase(Locale.ROOT));
    if (text.filter(VERBS::contains).isPresent()) {
      attributes.put(VERB, AbstractValue.of(Value.known(text.get())));
    } else if (text.isEmpty()) {
      attributes.put(VERB, AbstractValue.of(Value.unknown()));
    }
  }

  public Optional<AbstractValue> url() {
    return get(URL);
  }

  /**
   * Sets the address. The one before it becomes the base, unless it is only a piece of the path.
   */
  public void url(AbstractValue url) {
    url()
        .filter(earlier -> base().isEmpty() || earlier.asValue().display().contains("://"))
        .ifPresent(this::base);
    attributes.put(URL, url);
  }

  /** Returns the address that a relative {@link #url} continues. */
  public Optional<AbstractValue> base() {
    return get(BASE);
  }

  public void base(AbstractValue base) {
    attributes.put(BASE, base);
  }

  /** Returns the values for the placeholders of the URL: a list in their order, or a map. */
  public Optional<AbstractValue> urlVariables() {
    return get(URL_VARIABLES);
  }

  public void urlVariables(AbstractValue values) {
    attributes.put(URL_VARIABLES, values);
  }

  public Optional<AbstractValue> body() {
    return get(BODY);
  }

  public void body(AbstractValue body) {
    attributes.put(BODY, body);
    if (textsOf(body.asValue()).anyMatch(text -> text.contains(GRANT + "="))) {
      attributes.put(GRANT, CallObjects.constant(GRANT));
    }
  }

  private static Stream<String> textsOf(Value value) {
    return value instanceof Value.Composite composite
        ? composite.parts().stream().flatMap(Draft::textsOf)
        : value.text().stream();
  }

  /** Adds a header, or a field of a form. */
  public void header(AbstractValue name, AbstractValue value, Site site) {
    Optional<String> text = name.text();
    if (text.isEmpty()) {
      unknownHeaders(value);
    } else if (text.get().equals(GRANT)) {
      attributes.put(GRANT, name);
    } else {
      new RequestKeys(this).header(text.get(), value, site);
    }
  }

  /** Adds headers whose names are not known. Only data can make a key of one. */
  void unknownHeaders(AbstractValue values) {
    if (values.sources().isEmpty()) {
      mark(Mark.UNKNOWN_HEADERS);
    } else {
      markUnseen();
    }
  }

  /** Returns the idempotency keys of the request that {@code call} sends. */
  public List<IdempotencyKey> keys(Invocation call) {
    return new RequestKeys(this).sentBy(call);
  }

  public boolean hasKey() {
    return new RequestKeys(this).isAnySet();
  }

  /** Returns {@code write} with what this request carries against repetition. */
  public WriteDescription protecting(WriteDescription write, Invocation call) {
    // A key that is given replaces the content-based deduplication of a FIFO queue.
    return write
        .carrying(keys(call))
        .guardedBy(
            condition().filter(any -> !hasKey()).map(condition -> guard(condition, call.site())));
  }

  private IdempotencyEvidence guard(String condition, Site call) {
    IdempotencyEvidence guard =
        new IdempotencyEvidence(call, condition, true, kind(CONDITION_KIND));
    return text(CONDITION_GROUNDS)
        .map(PassGrounds.OfCall::valueOf)
        .map(guard::giving)
        .orElse(guard);
  }

  /** Says that something about it is not seen. */
  public void markUnseen() {
    attributes.put(UNSEEN, AbstractValue.of(Value.known("true")));
  }

  public boolean isPartlyUnseen() {
    return attributes.containsKey(UNSEEN) || has(Mark.UNKNOWN_HEADERS);
  }

  /**
   * Returns whether the request that {@code call} sends can carry a key that is not seen. Headers
   * of unknown names, such as credentials, count only if the code on the way names a key.
   */
  public boolean mayHideKey(Invocation call) {
    return attributes.containsKey(UNSEEN)
        || (has(Mark.UNKNOWN_HEADERS) && IdempotencyNames.isKeyNamedIn(call.frame().entered()));
  }

  public Optional<String> family() {
    return text(FAMILY);
  }

  public void family(String family) {
    attributes.put(FAMILY, AbstractValue.of(Value.known(family)));
  }

  /** Returns how people call the call that makes the request. */
  public Optional<String> call() {
    return text(CALL);
  }

  public void call(String call) {
    attributes.put(CALL, AbstractValue.of(Value.known(call)));
  }

  public Optional<AbstractValue> sql() {
    return get(SQL);
  }

  public void sql(AbstractValue sql) {
    attributes.put(SQL, sql);
  }

  /** What a call can say of it by a single word. */
  public enum Mark {
    SENT,
    GENERATED_KEY,
    ONLY_ONCE,
    /** It takes away what its first argument names, and fails if that is missing. */
    MOVES,
    /** It fails if its file or object is missing. */
    NEEDS,
    /** It takes a file or object away. */
    REMOVES,
    /** It returns what it removes. */
    TAKES,
    /** It is an update that creates what it does not find. */
    UPSERT,
    /** Its receiver soon forgets the key, unless it is also told that the key lasts. */
    KEY_EXPIRES,
    KEY_LASTS,
    /** It writes an entry that expires. */
    EXPIRES,
    /** It waits to write under a key whose origin is not known. */
    UNTRACED_KEY,
    /** The content by which a repetition is recognized is new in each attempt. */
    CHANGING_CONTENT,
    /** It is run for the rows that it returns. */
    QUERY,
    /** It has headers of unknown names, into which no data is seen to flow. */
    UNKNOWN_HEADERS,
    /** A key that counts as a header is really in the path, the query or the body. */
    KEY_OUTSIDE_HEADERS,
    /** Its object is made at start-up, so it keeps what each record adds. */
    LASTING,
    /** Its condition holds if one of its tests does. */
    ALTERNATIVES,
    /** It is a query that sorts or limits its matches. */
    RANKED,
    /** It is a message of a service, or is becoming one. */
    MESSAGE
  }

  public boolean has(Mark mark) {
    return attributes.containsKey(mark.name());
  }

  public void mark(Mark mark) {
    attributes.put(mark.name(), CallObjects.constant("true"));
  }

  public Optional<AbstractValue> parameter(String place) {
    return get(PARAMETER + place);
  }

  public void parameter(AbstractValue place, AbstractValue value) {
    place.text().ifPresent(text -> attributes.put(PARAMETER + text, value));
  }

  /** Returns the names or places of its parameters. */
  public Stream<String> parameterNames() {
    return attributes.keySet().stream()
        .filter(name -> name.startsWith(PARAMETER))
        .map(name -> name.substring(PARAMETER.length()));
  }

  /** Sets the first parameter that has no value yet. */
  public void nextParameter(AbstractValue value) {
    int place = 1;
    while (attributes.containsKey(PARAMETER + place)) {
      place++;
    }
    attributes.put(PARAMETER + place, value);
  }

  public void parameters(List<AbstractValue> inOrder) {
    for (int index = 0; index < inOrder.size(); index++) {
      attributes.put(PARAMETER + (index + 1), inOrder.get(index));
    }
  }

  /** Returns the name of the collection, table or map that it is about. */
  public Optional<String> name() {
    return text(NAME);
  }

  /** Says what it is about; of a name only the start may be known. */
  public void name(AbstractValue name) {
    attributes.put(NAME, AbstractValue.of(Value.known(prefixOf(name).orElse(""))));
    attributes.put(WHOLE_NAME, name);
  }

  /** Returns all that it is stored under: the name of its map or key, and its identity. */
  public List<AbstractValue> address() {
    return Stream.concat(get(WHOLE_NAME).stream(), identity().stream()).toList();
  }

  /** Returns the constant that a text is, or starts with. */
  public static Optional<String> prefixOf(AbstractValue name) {
    return name.asValue() instanceof Value.Composite composite
        ? composite.parts().get(0).text()
        : name.text();
  }

  /** Returns what kind of effect it has, if a call has said so. */
  Optional<EffectKind> kind() {
    return text(KIND).map(EffectKind::valueOf);
  }

  public void kind(EffectKind kind) {
    attributes.put(KIND, AbstractValue.of(Value.known(kind.name())));
  }

  /** Returns what it is stored under or starts as. */
  public Optional<AbstractValue> identity() {
    return get(IDENTITY);
  }

  public void identity(AbstractValue identity) {
    attributes.put(IDENTITY, identity);
  }

  /** Returns what a second execution would add, if it would. */
  public Optional<String> accumulation() {
    return text(ACCUMULATES);
  }

  public void accumulates(String reason) {
    attributes.put(ACCUMULATES, AbstractValue.of(Value.known(reason)));
  }

  /** Returns the condition that a second execution would fail, for people. */
  public Optional<String> condition() {
    return text(CONDITION);
  }

  public void condition(String description, IdempotencyEvidence.Kind kind) {
    attributes.put(CONDITION_KIND, CallObjects.constant(kind.name()));
    attributes.put(CONDITION, AbstractValue.of(Value.known(description)));
    attributes.remove(CONDITION_GROUNDS);
  }

  /** Takes a guard for its condition, with the grounds that it gives. */
  public void condition(IdempotencyEvidence guard) {
    condition(guard.description(), guard.kind());
    guard
        .grounds()
        .ifPresent(
            grounds -> attributes.put(CONDITION_GROUNDS, CallObjects.constant(grounds.name())));
  }

  public void dropCondition() {
    attributes.remove(CONDITION);
    attributes.remove(CONDITION_KIND);
  }

  /** Returns whether it asks for an access token (RFC 6749, section 4). */
  public boolean asksForToken() {
    return attributes.containsKey(GRANT);
  }

  /** Returns what happens once somebody asks for the result. */
  public Optional<Deferred> deferred() {
    Optional<String> reason = text(DEFERRED_REASON);
    Basis basis = text(DEFERRED_BASIS).map(Basis::valueOf).orElse(Basis.UNKNOWN_CONTENT);
    WriteDescription write =
        text(DEFERRED_REPETITION)
            .map(Repetition::valueOf)
            .flatMap(repetition -> reason.map(why -> WriteDescription.like(repetition, why, basis)))
            .map(known ->
                has(Mark.UNTRACED_KEY)
                    ? known.under(WriteDescription.Key.named(ValueOrigins.of(Origin.UNKNOWN)))
                    : known)
            .orElseGet(() -> WriteDescription.unknown(basis));
    return text(DEFERRED).map(kind -> new Deferred(EffectKind.valueOf(kind), write));
  }

  /** Says that this happens only when somebody asks for the result. */
  public void defer(EffectKind kind, WriteDescription write) {
    Judgement judged = WriteJudge.judge(write);
    attributes.put(DEFERRED, CallObjects.constant(kind.name()));
    attributes.put(DEFERRED_REPETITION, CallObjects.constant(judged.repetition().name()));
    attributes.put(DEFERRED_BASIS, CallObjects.constant(judged.basis().name()));
    attributes.put(DEFERRED_REASON, CallObjects.constant(judged.reason()));
    if (judged.untraced() && judged.repetition() == Repetition.SAME_END_STATE) {
      mark(Mark.UNTRACED_KEY);
    }
    if (!hasKey()) {
      judged.evidence().stream()
          .filter(IdempotencyEvidence::accepted)
          .findFirst()
          .ifPresent(this::condition);
    }
  }

  /**
   * An effect that waits.
   *
   * @param write what it does, without its keys and guards
   */
  public record Deferred(EffectKind kind, WriteDescription write) {}

  Optional<String> text(String attribute) {
    return get(attribute).flatMap(AbstractValue::text);
  }

  private IdempotencyEvidence.Kind kind(String attribute) {
    return text(attribute)
        .map(IdempotencyEvidence.Kind::valueOf)
        .orElse(IdempotencyEvidence.Kind.OTHER);
  }

  private Optional<AbstractValue> get(String attribute) {
    return Optional.ofNullable(attributes.get(attribute));
  }
}
