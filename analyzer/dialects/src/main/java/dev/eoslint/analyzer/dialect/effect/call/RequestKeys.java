package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.idempotency.BodyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The idempotency keys of a request: in headers, in the options of an SDK, and in the body. */
public record RequestKeys(Draft draft) {
  private static final String HEADER = "header ";
  private static final String KEY = "idempotency key ";
  private static final String UNIQUE_ID = "unique id ";
  private static final String APPENDED = "appended to ";
  private static final String IN_LOOP = "appended in a loop to ";
  private static final String EMPTIED = "emptied ";
  private static final String PLACE = "place of ";

  /**
   * Appends a header of any name, since the settings can declare each to be a key. It follows the
   * values of earlier requests in an object from start-up, and may where a loop gets here again.
   */
  void header(String name, AbstractValue value, Site site) {
    Map<String, AbstractValue> attributes = draft.attributes();
    boolean emptied =
        attributes.containsKey(EMPTIED) || attributes.containsKey(EMPTIED + lowerCase(name));
    if (draft.has(Draft.Mark.LASTING) && !emptied) {
      attributes.put(APPENDED + HEADER + name, CallObjects.constant(name));
    } else if (attribute(PLACE + HEADER + name).asValue().origins().contains(site)) {
      attributes.put(IN_LOOP + HEADER + name, CallObjects.constant(name));
    }
    put(HEADER, name, value, site);
  }

  /** Removes the header of this name, or with the empty name all headers. */
  public void dropHeader(String name) {
    named(HEADER)
        .filter(each -> name.isEmpty() || each.equalsIgnoreCase(name))
        .toList()
        .forEach(each ->
            Stream.of("", PLACE, APPENDED, IN_LOOP)
                .forEach(prefix -> draft.attributes().remove(prefix + HEADER + each)));
    draft.attributes().put(EMPTIED + lowerCase(name), CallObjects.constant(name));
  }

  private static String lowerCase(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  /** Notes a key; {@code holder} says what holds it, for messages. */
  public void key(String holder, AbstractValue value, Site site) {
    put(KEY, holder, value, site);
  }

  /** Notes the id of a message or workflow, which its broker or engine accepts only once. */
  public void uniqueId(String holder, AbstractValue value, Site site) {
    put(UNIQUE_ID, holder, value, site);
  }

  private void put(String kind, String name, AbstractValue value, Site site) {
    draft.attributes().put(kind + name, value);
    draft.attributes().put(PLACE + kind + name, AbstractValue.known(name, site));
  }

  boolean isAnySet() {
    return named(HEADER).anyMatch(IdempotencyNames::isKeyHeader)
        || Stream.concat(named(KEY), named(UNIQUE_ID)).findAny().isPresent();
  }

  List<IdempotencyKey> sentBy(Invocation call) {
    Predicate<String> declared = Declarations.at(call)::isKey;
    return Stream.of(
            named(HEADER)
                .filter(declared.or(IdempotencyNames::isKeyHeader))
                .map(name -> keyOf(HEADER, name, call).inHeader(name)),
            named(KEY).map(name -> keyOf(KEY, name, call)),
            named(UNIQUE_ID).map(name -> keyOf(UNIQUE_ID, name, call)),
            draft
                .body()
                .flatMap(body -> inBody(body, call))
                .map(key ->
                    IdempotencyKey.of("the field '" + key.name() + "'", key.value(), call)
                        .agreedIf(isAgreed(key.name(), call)))
                .stream())
        .flatMap(keys -> keys)
        .toList();
  }

  /** Returns the arguments of a remote operation that have a key among their fields. */
  public static Stream<AbstractValue> keyedAmong(List<AbstractValue> arguments, Invocation call) {
    return arguments.stream().filter(argument -> inBody(argument, call).isPresent());
  }

  /** Returns the key among the fields of what {@code call} is given. */
  public static Optional<BodyKey> inBody(AbstractValue body, Invocation call) {
    Declarations declarations = Declarations.at(call);
    return BodyKey.in(
        body, name -> IdempotencyNames.isKeyField(name) || declarations.isKey(name), call.state());
  }

  /** Returns whether a field of this name is a key to any receiver. */
  public static boolean isField(String name, Invocation call) {
    return IdempotencyNames.isKeyField(name) || Declarations.at(call).isKeyAnywhere(name);
  }

  private Stream<String> named(String kind) {
    return draft.attributes().keySet().stream()
        .filter(name -> name.startsWith(kind))
        .map(name -> name.substring(kind.length()))
        .sorted();
  }

  private IdempotencyKey keyOf(String kind, String name, Invocation call) {
    boolean header = kind.equals(HEADER);
    return new IdempotencyKey(
        header ? "the header '%s'".formatted(name) : name,
        originsOf(kind, name, call),
        attribute(PLACE + kind + name).asValue().innermostOrigin().orElse(call.site()),
        kind.equals(UNIQUE_ID) ? IdempotencyEvidence.Kind.OTHER : IdempotencyEvidence.Kind.KEY,
        !header || isAgreed(name, call));
  }

  private ValueOrigins originsOf(String kind, String name, Invocation call) {
    if (kind.equals(HEADER) && IdempotencyNames.isPrecondition(name)) {
      // The first attempt falsifies a precondition, whatever its value.
      return ValueOrigins.of(Origin.RECORD);
    }
    ValueOrigins own = ValueOrigins.of(attribute(kind + name), call.state());
    if (own.flaw().isPresent()) {
      return own;
    } else if (draft.attributes().containsKey(APPENDED + kind + name)) {
      return ValueOrigins.of(Origin.EARLIER_REQUESTS);
    }
    return draft.attributes().containsKey(IN_LOOP + kind + name)
        ? ValueOrigins.of(Origin.UNKNOWN)
        : own;
  }

  private static boolean isAgreed(String name, Invocation call) {
    return IdempotencyNames.promisesDeduplication(name) || Declarations.at(call).isKey(name);
  }

  private AbstractValue attribute(String name) {
    return draft.attributes().getOrDefault(name, AbstractValue.opaque());
  }
}
