package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.jdk.ExternalValues;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Traces a string back through the declarations, without running anything. What comes from outside
 * is a variable named after its source: the key of a lookup, or a getter or field.
 */
public final class WrittenValues {
  private static final int MOST_STEPS = 200;
  private static final Set<String> SAME_AS_RECEIVER =
      Set.of("toString", "trim", "strip", "orElseThrow");
  private static final Set<String> SAME_AS_ARGUMENT =
      Set.of("valueOf", "requireNonNull", "checkNotNull", "ofNullable");
  private static final Set<String> COLLECTIONS =
      Set.of("of", "asList", "singleton", "singletonList", "newArrayList", "copyOf");
  private static final Set<String> WITH_DEFAULT = ApiTables.names("defaulting-methods");
  private static final Set<String> NAMED_BY_TOPIC =
      Set.of("ProducerRecord", "TopicPartition", "ArrayList", "HashSet");

  private final BiFunction<String, Site, Value> lookups;
  private final Holders holders = new Holders(this::of, this::takeStep);

  /** The values that were looked up under a key. */
  private final Set<Value> options = new HashSet<>();

  private int steps;

  private WrittenValues(BiFunction<String, Site, Value> lookups) {
    this.lookups = lookups;
  }

  /**
   * Returns the value of an expression. A collection stands for its elements, and a record or a
   * partition for its topic.
   *
   * @param lookups gives the value under a key in settings that are not seen
   */
  public static Value of(
      Expression expression, TypeSymbol in, BiFunction<String, Site, Value> lookups) {
    return new WrittenValues(lookups).of(new TypedExpression(expression, in));
  }

  private Value of(TypedExpression code) {
    Expression expression = code.expression();
    if (!takeStep() || expression.isNull()) {
      return Value.unknown();
    } else if (expression instanceof Expression.Literal literal) {
      return Value.known(literal.text(), literal.site());
    } else if (expression instanceof Expression.Binary sum && sum.operator().equals("+")) {
      return Value.concatenation(List.of(of(code.part(sum.left())), of(code.part(sum.right()))));
    } else if (expression instanceof Expression.Cast cast) {
      return of(code.part(cast.operand()));
    } else if (expression instanceof Expression.ClassLiteral type) {
      return source(code.in().resolve(type.type()).name(), code);
    } else if (expression instanceof Expression.Conditional choice) {
      List<Value> both =
          List.of(of(code.part(choice.whenTrue())), of(code.part(choice.whenFalse())));
      return optionWithFallback(both).orElseGet(() -> Value.oneOf(both));
    } else if (expression instanceof Expression.Creation made) {
      return NAMED_BY_TOPIC.contains(made.type().simpleName()) && !made.arguments().isEmpty()
          ? of(code.part(made.arguments().get(0)))
          : Value.unknown();
    } else if (expression instanceof Expression.Call call) {
      return code.likelyCallee()
          .map(method -> ofOwnCall(call, method, code))
          .orElseGet(() -> ofLibraryCall(call, code));
    }
    return code.local()
        .map(this::ofLocal)
        .or(() -> code.field().map(field -> ofField(field, code)))
        .or(() ->
            ConstantTexts.of(expression, code.in())
                .map(text -> Value.known(text, expression.site())))
        .or(() ->
            expression
                .lastName()
                .filter(name -> name.equals(name.toUpperCase(Locale.ROOT)))
                .map(name -> source(name, code)))
        .orElseGet(Value::unknown);
  }

  private boolean takeStep() {
    return ++steps <= MOST_STEPS;
  }

  /** Returns the value of a variable that is assigned once, or gets an option and its fallback. */
  private Optional<Value> assigned(List<TypedExpression> values) {
    return switch (values.size()) {
      case 1 -> Optional.of(of(values.get(0)));
      case 2 -> optionWithFallback(values.stream().map(this::of).toList());
      default -> Optional.empty();
    };
  }

  /**
   * Returns an option with its default, if one of two values is looked up and the other is a
   * constant. As in the interpreter, it does not matter how the test between them is written.
   */
  private Optional<Value> optionWithFallback(List<Value> both) {
    return Optional.of(both)
        .filter(any -> both.stream().anyMatch(options::contains))
        .map(any -> AbstractValue.join(both.stream().map(AbstractValue::of).toList()).asValue())
        .filter(joined -> joined.textByDefault().isPresent());
  }

  private Value ofLocal(LocalSymbol local) {
    if (local.parameterOf().isEmpty()) {
      return assigned(Assignments.allOf(local)).orElseGet(Value::unknown);
    }
    return local.assignments().found().isEmpty()
        ? Value.oneOf(StepBack.toArguments(local).stream().map(this::of).toList())
        : Value.unknown();
  }

  /** A bound field is its property, which a listener may name in a placeholder. */
  private Value ofField(TypeSymbol.FieldSymbol field, TypedExpression use) {
    String name = field.owner().qualifiedName() + "." + field.declaration().name();
    Optional<String> prefix =
        field
            .owner()
            .declaration()
            .annotation("ConfigurationProperties")
            .flatMap(binding ->
                ConstantTexts.in(binding, field.owner(), "value", "prefix").stream().findFirst());
    if (Assignments.isSetFromOutside(field)) {
      return Value.unknown();
    } else if (prefix.isPresent() && !field.declaration().isStatic()) {
      return source(
          prefix.get() + "." + String.join("-", Words.of(field.declaration().name())), use);
    }
    if (use.expression() instanceof Expression.Select select
        && select.variableName().isEmpty()
        && !field.declaration().isStatic()) {
      return source(holders.of(use.part(select.scope())) + name, use);
    }
    return assigned(Assignments.allOf(field))
        .filter(value -> !value.hasPart(Value.Unknown.class))
        .orElseGet(() -> source(name, use));
  }

  private Value ofOwnCall(Expression.Call call, MethodSymbol method, TypedExpression code) {
    List<TypedExpression> exits = StepBack.toResults(method);
    String holder = call.scope().map(scope -> holders.of(code.part(scope))).orElse("");
    if (call.arguments().isEmpty()
        && exits.size() == 1
        && holder.isEmpty()
        && method.owner().runsOnly(method)) {
      Value result = of(exits.get(0));
      if (!result.hasPart(Value.Unknown.class) && !(result instanceof Value.OneOf)) {
        return result;
      }
    }
    return lookup(call, code)
        .orElseGet(() -> resultOf(holder + method.owner().qualifiedName(), call, code));
  }

  private Value ofLibraryCall(Expression.Call call, TypedExpression code) {
    List<TypedExpression> arguments = code.arguments().toList();
    Optional<TypedExpression> receiver = code.receiver();
    if (arguments.isEmpty() && SAME_AS_RECEIVER.contains(call.name())) {
      return receiver.map(this::of).orElseGet(Value::unknown);
    } else if (!arguments.isEmpty() && SAME_AS_ARGUMENT.contains(call.name())) {
      return of(arguments.get(0));
    } else if (call.name().equals("format") && !arguments.isEmpty()) {
      return formatted(arguments.get(0), arguments.subList(1, arguments.size()));
    } else if (call.name().equals("formatted") && receiver.isPresent()) {
      return formatted(receiver.get(), arguments);
    } else if (COLLECTIONS.contains(call.name())) {
      return Value.oneOf(arguments.stream().map(this::of).toList());
    } else if (arguments.size() == 2 && WITH_DEFAULT.contains(call.name())) {
      return withDefault(of(arguments.get(0)), arguments.get(1));
    } else if (arguments.size() == 1 && call.name().equals("orElse") && receiver.isPresent()) {
      return withDefault(of(receiver.get()), arguments.get(0));
    }
    // The getters of a library's objects return data, such as the id of a table, unless they are
    // for a topic's name.
    return lookup(call, code)
        .or(() ->
            receiver
                .filter(any ->
                    Words.of(call.name()).stream().anyMatch(word -> word.startsWith("topic")))
                .flatMap(TypedExpression::likelyType)
                .map(JavaType::name)
                .filter(type -> !type.startsWith("java.") && !type.startsWith("org.apache.kafka."))
                .map(type -> resultOf(holders.of(receiver.orElseThrow()) + type, call, code)))
        .orElseGet(Value::unknown);
  }

  private Value formatted(TypedExpression template, List<TypedExpression> arguments) {
    return of(template)
        .text()
        .map(text -> text.split("%[sd]", -1))
        .filter(pieces -> pieces.length == arguments.size() + 1)
        .map(pieces ->
            Value.concatenation(
                IntStream.range(0, pieces.length)
                    .boxed()
                    .flatMap(index ->
                        Stream.concat(
                            Stream.of(Value.known(pieces[index])),
                            arguments.stream().skip(index).limit(1).map(this::of)))
                    .toList()))
        .orElseGet(Value::unknown);
  }

  /** Reads {@code get(key)} and {@code getOrDefault(key, fallback)} under any of their names. */
  private Optional<Value> lookup(Expression.Call call, TypedExpression code) {
    List<Expression> arguments =
        call.arguments().stream()
            .filter(each -> !(each instanceof Expression.ClassLiteral))
            .toList();
    if (!call.name().startsWith("get") || arguments.isEmpty() || arguments.size() > 2) {
      return Optional.empty();
    }
    return of(code.part(arguments.get(0)))
        .text()
        .or(() ->
            arguments
                .get(0)
                .lastName()
                .filter("TRANSACTIONAL_ID_CONFIG"::equals)
                .map(any -> MainSetting.TRANSACTIONAL_ID.key()))
        .filter(key -> key.chars().anyMatch(Character::isLetter))
        .map(key -> option(key, call.site()))
        .map(value ->
            arguments.size() == 2 ? withDefault(value, code.part(arguments.get(1))) : value);
  }

  private Value option(String key, Site lookup) {
    Value value = lookups.apply(key, lookup);
    options.add(value);
    return value;
  }

  private Value withDefault(Value value, TypedExpression fallback) {
    return ExternalValues.withDefault(AbstractValue.of(value), AbstractValue.of(of(fallback)))
        .asValue();
  }

  /**
   * Returns a variable named after a call and its arguments. Classes among them are left out, since
   * generic code that names a topic after a class reads and writes the same ones.
   */
  private Value resultOf(String owner, Expression.Call call, TypedExpression code) {
    List<Value> arguments =
        call.arguments().stream()
            .map(code::part)
            .filter(each -> each.likelyType().filter(type -> type.is("java.lang.Class")).isEmpty())
            .map(this::of)
            .toList();
    return arguments.stream().anyMatch(each -> each.hasPart(Value.Unknown.class))
        ? Value.unknown()
        : source(owner + "." + call.name() + arguments.stream().map(Value::display).toList(), code);
  }

  private static Value source(String name, TypedExpression use) {
    return new Value.External(name, Optional.empty(), List.of(use.expression().site()));
  }
}
