package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Scalar;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Models the methods of {@code String} and {@code StringBuilder} that build, convert or compare
 * strings, such as {@code format}, {@code join}, {@code append} and {@code equals}. So the known
 * parts of a computed topic or id stay known.
 */
final class TextSemantics implements LibrarySemantics {

  private static final String STRING = "java.lang.String";
  private static final String LOCALE = "java.util.Locale";
  private static final Set<String> BUILDERS =
      Set.of("java.lang.StringBuilder", "java.lang.StringBuffer");
  private static final JavaType JOINING = JavaType.library("joining collector");
  private static final String CONTENT = "content";

  /** The methods that make the name of a bean from that of its class. */
  private static final Set<String> UNCAPITALIZING =
      Set.of(
          "java.beans.Introspector.decapitalize",
          "org.springframework.util.StringUtils.uncapitalize",
          "org.apache.commons.lang3.StringUtils.uncapitalize");

  private static final Pattern CONVERSION = Pattern.compile("%(?:\\d+\\$)?[-#+ 0,(]*\\d*[sdn%]");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.type().filter(type -> BUILDERS.contains(type.name())).isPresent()) {
      return builder(invocation);
    } else if (invocation.receiver().isEmpty()) {
      return staticCall(invocation);
    }
    return invocation.receiver().get() instanceof Scalar scalar
        ? instanceMethod(scalar, invocation)
        : Optional.empty();
  }

  private static Optional<AbstractValue> staticCall(Invocation invocation) {
    if (invocation.isOn(LOCALE)) {
      return Optional.of(AbstractValue.ofType(JavaType.library(LOCALE)));
    } else if (invocation.calls("java.util.stream.Collectors", "joining")) {
      return Optional.of(
          invocation
              .state()
              .reference(
                  new LibraryObject(JOINING, Optional.of(invocation.site()), Map.of())
                      .withArguments(invocation.arguments())));
    } else if (invocation.argumentOrOpaque(0) instanceof Scalar name
        && UNCAPITALIZING.contains(invocation.typeName() + "." + invocation.method())) {
      // Introspector leaves a name that starts with two capitals as it is.
      boolean keepsAcronym = invocation.isOn("java.beans.Introspector");
      return mapped(name, keepsAcronym ? BeanProperties::beanNameOf : Words::decapitalized);
    }
    return invocation.isOn(STRING) ? staticMethod(invocation) : Optional.empty();
  }

  private static Optional<AbstractValue> instanceMethod(Scalar text, Invocation invocation) {
    return switch (invocation.method()) {
      case "toLowerCase" -> mapped(text, value -> value.toLowerCase(Locale.ROOT));
      case "toUpperCase" -> mapped(text, value -> value.toUpperCase(Locale.ROOT));
      case "trim" -> mapped(text, String::trim);
      case "strip" -> mapped(text, String::strip);
      case "stripIndent" -> mapped(text, String::stripIndent);
      case "toString", "name", "intern", "getCanonicalName" ->
          invocation.arguments().isEmpty() ? Optional.of(Scalars.textOf(text)) : Optional.empty();
      case "getName" -> mapped(text, name -> name.replaceAll("(\\b[A-Z]\\w*)\\.", "$1\\$"));
      case "booleanValue" -> Optional.of(text);
      case "intValue" -> Optional.of(Scalars.ofType(text, "int"));
      case "getSimpleName" -> mapped(text, Words::afterLastDot);
      case "getPackageName" -> mapped(text, name -> name.replaceFirst("\\.?\\b[A-Z].*", ""));
      case "longValue" -> Optional.of(Scalars.ofType(text, "long"));
      case "concat" ->
          invocation.argument(0).map(other -> Scalars.concatenation(List.of(text, other)));
      case "formatted" -> Optional.of(format(text, invocation.arguments(), invocation));
      case "replace" -> replaced(text, invocation);
      case "equals", "equalsIgnoreCase" -> compared(text, invocation);
      case "isEmpty" -> tested(text, String::isEmpty, invocation);
      case "isBlank" -> tested(text, String::isBlank, invocation);
      default -> Optional.empty();
    };
  }

  private static Optional<AbstractValue> staticMethod(Invocation invocation) {
    return switch (invocation.method()) {
      case "valueOf", "copyValueOf" -> invocation.argument(0).map(Scalars::textOf);
      case "format" -> {
        int first = startsWithLocale(invocation) ? 1 : 0;
        yield invocation
            .argument(first)
            .map(pattern ->
                format(
                    pattern,
                    invocation.arguments().subList(first + 1, invocation.arguments().size()),
                    invocation));
      }
      case "join" -> joined(invocation);
      default -> Optional.empty();
    };
  }

  private static boolean startsWithLocale(Invocation invocation) {
    return invocation
        .argument(0)
        .filter(first ->
            (first instanceof AbstractValue.Opaque opaque
                    && opaque.type().filter(type -> type.is(LOCALE)).isPresent())
                || (Value.isUnseenConstant(first.asValue())
                    && first.asValue().display().startsWith("${Locale.")))
        .isPresent();
  }

  private static Optional<AbstractValue> joined(Invocation invocation) {
    List<AbstractValue> elements =
        new ArrayList<>(
            invocation.arguments().subList(1, Math.max(1, invocation.arguments().size())));
    if (elements.size() == 1) {
      Optional<Sequence> sequence = invocation.state().object(elements.get(0), Sequence.class);
      if (sequence.isPresent()) {
        if (!sequence.get().isExact()) {
          return Optional.of(invocation.derivedResult());
        }
        elements = sequence.get().elements();
      }
    }
    return Optional.of(joined(elements, List.of(invocation.argumentOrOpaque(0))));
  }

  /** Returns the text that {@code collect} makes of {@code elements}, if it joins them. */
  static Optional<AbstractValue> collected(List<AbstractValue> elements, Invocation collect) {
    return collect
        .argumentAs(0, LibraryObject.class)
        .filter(collector -> collector.type().equals(JOINING))
        .map(collector -> joined(elements, collector.arguments()));
  }

  /** The {@code marks} are nothing, a delimiter, or a delimiter with a prefix and a suffix. */
  private static AbstractValue joined(List<AbstractValue> elements, List<AbstractValue> marks) {
    List<AbstractValue> parts = new ArrayList<>();
    for (AbstractValue element : elements) {
      if (!parts.isEmpty() && !marks.isEmpty()) {
        parts.add(marks.get(0));
      }
      parts.add(element);
    }
    if (marks.size() == 3) {
      parts.add(0, marks.get(1));
      parts.add(marks.get(2));
    }
    return Scalars.concatenation(parts);
  }

  /** Fills {@code %s} and {@code %d}; any other conversion makes the whole text unknown. */
  private static AbstractValue format(
      AbstractValue pattern, List<AbstractValue> arguments, Invocation invocation) {
    if (pattern.text().isEmpty()) {
      return invocation.derivedResult();
    }
    String text = pattern.text().get();
    List<AbstractValue> parts = new ArrayList<>();
    Matcher conversions = CONVERSION.matcher(text);
    int from = 0;
    int next = 0;
    while (conversions.find()) {
      String between = text.substring(from, conversions.start());
      if (between.contains("%")) {
        return invocation.derivedResult();
      }
      parts.add(Scalars.part(pattern, between));
      from = conversions.end();
      String conversion = conversions.group();
      if (conversion.endsWith("%")) {
        parts.add(Scalars.part(pattern, "%"));
      } else if (conversion.endsWith("n")) {
        parts.add(Scalars.part(pattern, "\n"));
      } else if (conversion.length() == 2 && next < arguments.size()) {
        parts.add(Constants.printed(arguments.get(next++), invocation.state()));
      } else {
        // Padding a counter, as %02d does, makes it no more unique.
        boolean alike =
            !conversion.contains("$")
                && next < arguments.size()
                && Provenance.isComputedAlike(arguments.get(next).asValue());
        parts.add(
            alike
                ? AbstractValue.of(CommonPart.COMPUTED.value())
                : AbstractValue.derivedFrom(AbstractValue.union(arguments)));
        next += conversion.contains("$") ? 0 : 1;
      }
    }
    String rest = text.substring(from);
    if (rest.contains("%")) {
      return invocation.derivedResult();
    }
    parts.add(Scalars.part(pattern, rest));
    return Scalars.concatenation(parts);
  }

  private static Optional<AbstractValue> replaced(Scalar text, Invocation invocation) {
    Optional<String> from = invocation.argument(0).flatMap(AbstractValue::text);
    Optional<String> to = invocation.argument(1).flatMap(AbstractValue::text);
    return from.isPresent() && to.isPresent()
        ? mapped(text, value -> value.replace(from.get(), to.get()))
        : from.flatMap(mark -> filled(text, mark, invocation.argumentOrOpaque(1)));
  }

  /** A template such as {@code orders.{region}} keeps its constant parts. */
  private static Optional<AbstractValue> filled(Scalar template, String mark, AbstractValue value) {
    return template
        .text()
        .filter(whole -> !mark.isEmpty())
        .map(whole ->
            Scalars.concatenation(
                Stream.of(whole.split(Pattern.quote(mark), -1))
                    .<AbstractValue>flatMap(
                        part -> Stream.of(value, Scalars.textOf(Scalars.part(template, part))))
                    .skip(1)
                    .toList()));
  }

  private static Optional<AbstractValue> compared(Scalar text, Invocation invocation) {
    Optional<String> left = text.text();
    Optional<String> right = invocation.argument(0).flatMap(AbstractValue::text);
    if (left.isEmpty()
        || right.isEmpty()
        || Scalars.equal(text, invocation.argumentOrOpaque(0)).isEmpty()) {
      return Optional.empty();
    }
    boolean equal =
        invocation.method().equals("equals")
            ? left.get().equals(right.get())
            : left.get().equalsIgnoreCase(right.get());
    return Optional.of(known(Boolean.toString(equal), invocation));
  }

  private static Optional<AbstractValue> builder(Invocation invocation) {
    if (invocation.method().equals("<init>")) {
      AbstractValue content =
          invocation
              .argument(0)
              .filter(argument -> !ScalarType.of(argument).isNumeric())
              .map(Scalars::textOf)
              .orElseGet(() -> AbstractValue.of(Value.known("")));
      return Optional.of(
          invocation
              .state()
              .reference(
                  new LibraryObject(
                      invocation.type().orElseGet(() -> JavaType.library(STRING)),
                      Optional.of(invocation.site()),
                      Map.of(CONTENT, content))));
    }
    Optional<LibraryObject> object = invocation.receiverAs(LibraryObject.class);
    if (object.isEmpty() || invocation.receiver().isEmpty()) {
      return Optional.empty();
    }
    AbstractValue receiver = invocation.receiver().get();
    AbstractValue content = object.get().attribute(CONTENT).orElseGet(AbstractValue::opaque);
    if (invocation.method().equals("toString")) {
      return Optional.of(content);
    } else if (Set.of("length", "isEmpty", "charAt", "indexOf", "substring")
        .contains(invocation.method())) {
      return Optional.of(AbstractValue.derivedFrom(content.sources()));
    }
    boolean appends = invocation.method().equals("append") && invocation.arguments().size() == 1;
    AbstractValue changed =
        appends
            ? Scalars.concatenation(
                List.of(
                    content, Constants.printed(invocation.arguments().get(0), invocation.state())))
            : AbstractValue.opaque();
    receiver
        .references()
        .forEach(id -> invocation.state().update(id, object.get().with(CONTENT, changed)));
    return Optional.of(receiver);
  }

  private static Optional<AbstractValue> mapped(Scalar text, UnaryOperator<String> change) {
    return Optional.of(Scalars.map(text, change));
  }

  private static Optional<AbstractValue> tested(
      Scalar text, Predicate<String> test, Invocation invocation) {
    return text.text().map(known -> known(Boolean.toString(test.test(known)), invocation));
  }

  private static AbstractValue known(String text, Invocation invocation) {
    return AbstractValue.known(text, invocation.site());
  }
}
