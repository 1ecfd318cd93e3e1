package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.source.SecretNames;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spells out the constants and settings that go into an expression, through variables, parameters
 * and helpers. Data gives the empty text, and no name that the project has chosen is part of one.
 */
final class KnownTexts {
  /** Stands between the values of a list, and between alternatives. No statement has it. */
  static final String SEPARATOR = "\u001f";

  private static final String UNKNOWN = "{}";
  private static final int MOST_STEPS = 2_000;
  private static final int LONGEST_TEXT = 20_000;
  private static final Pattern NAME = Pattern.compile("[\\w.-]+");
  private static final Pattern AUTHORIZATION = Pattern.compile(".*auth(?:orization|entication)?");
  private static final Set<String> CLIENTS = ApiTables.names("clients-with-base-address");

  private final SettingTexts settings;
  private final MethodSteps steps;
  private final Map<FieldSymbol, List<TypedExpression>> fieldValues = new HashMap<>();

  // Each way to a call evaluates the same code again, and resolving its names costs most of that.
  private final IdentityHashMap<Expression, Optional<VariableSymbol>> variables =
      new IdentityHashMap<>();
  private final IdentityHashMap<Expression, Optional<String>> readSettings =
      new IdentityHashMap<>();
  private final IdentityHashMap<Expression, List<MethodSymbol>> calledHelpers =
      new IdentityHashMap<>();

  private final IdentityHashMap<Variable, List<TypedExpression>> appended = new IdentityHashMap<>();
  private final Map<String, Boolean> secretNames = new HashMap<>();

  private final Set<Object> open = new HashSet<>();
  private int spent;

  KnownTexts(SettingTexts settings, MethodSteps steps) {
    this.settings = settings;
    this.steps = steps;
  }

  SettingTexts settings() {
    return settings;
  }

  MethodSteps steps() {
    return steps;
  }

  /** Returns what is known of the receiver and the arguments of a call, or of any other code. */
  String givenTo(Bound code) {
    spent = 0;
    return code.expression() instanceof Expression.Call ? inputsOf(code) : of(code);
  }

  static String oneOf(Stream<String> texts) {
    return listed(texts.distinct().sorted());
  }

  static String listed(Stream<String> texts) {
    return texts.filter(text -> !text.isEmpty()).collect(Collectors.joining(SEPARATOR));
  }

  private String of(Bound code) {
    if (spent++ > MOST_STEPS) {
      return "";
    }
    String text =
        switch (code.expression()) {
          case Expression.Literal literal ->
              literal.kind() == Expression.LiteralKind.STRING ? literal.text() : "";
          case Expression.Binary sum when sum.operator().equals("+") -> concatenation(code);
          case Expression.Conditional choice ->
              anyOf(Stream.of(choice.whenTrue(), choice.whenFalse()).map(code::part));
          case Expression.Switch choice -> anyOf(resultsOf(choice).map(code::part));
          case Expression.Assignment change -> of(code.part(change.value()));
          case Expression.Name _, Expression.Select _ -> ofVariable(code);
          case Expression.Call _ -> settingReadBy(code).orElseGet(() -> ofCall(code));
          case Expression.Creation _ -> allOf(code.arguments());
          case Expression.Lambda _ ->
              anyOf(StepBack.toResults(code.code()).stream().map(code::beside));
          case Expression.MethodReference _ -> "";
          default -> allOf(TreeParts.of(code.expression()).stream().map(code::part).toList());
        };
    return text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) : text;
  }

  private static Stream<Expression> resultsOf(Expression.Switch choice) {
    return choice.cases().stream()
        .flatMap(each -> each.body().stream())
        .flatMap(body -> TreeWalk.find(Statement.Yield.class, body))
        .map(Statement.Yield::value);
  }

  private String anyOf(Stream<Bound> values) {
    return oneOf(values.map(this::of));
  }

  /** Leaves out the values that follow the name of a secret, as that of a header does. */
  private String allOf(List<Bound> values) {
    List<String> texts = new ArrayList<>();
    String last = "";
    for (Bound value : values) {
      last = NAME.matcher(last).matches() && isSecret(last) ? "" : of(value);
      texts.add(last);
    }
    return listed(texts.stream());
  }

  private boolean isSecretName(String name) {
    return secretNames.computeIfAbsent(name, SecretNames::isSecret);
  }

  private boolean isSecret(String name) {
    return isSecretName(name) || AUTHORIZATION.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }

  private String concatenation(Bound sum) {
    List<String> parts = new ArrayList<>();
    Expression rest = sum.expression();
    while (rest instanceof Expression.Binary more && more.operator().equals("+")) {
      parts.add(pieceOf(sum.part(more.right())));
      rest = more.left();
    }
    parts.add(pieceOf(sum.part(rest)));
    return parts.stream().allMatch(String::isEmpty)
        ? ""
        : parts.reversed().stream()
            .map(part -> part.isEmpty() ? UNKNOWN : part)
            .collect(Collectors.joining());
  }

  private String pieceOf(Bound piece) {
    return piece.expression() instanceof Expression.Literal literal
            && literal.kind() == Expression.LiteralKind.CHARACTER
        ? literal.text()
        : of(piece);
  }

  private Optional<String> settingReadBy(Bound code) {
    return readSettings.computeIfAbsent(code.expression(), _ -> settings.readBy(code.code()));
  }

  private String ofCall(Bound call) {
    List<MethodSymbol> helpers =
        calledHelpers.computeIfAbsent(
            call.expression(),
            _ -> call.ownCallees().flatMap(it -> Declarations.bodiesOf(it, call.code())).toList());
    String result =
        oneOf(
            helpers.stream()
                .map(helper -> unlessOpen(helper, () -> anyOf(call.resultsOf(helper, steps)))));
    return result.isEmpty() ? inputsOf(call) : result;
  }

  private String inputsOf(Bound call) {
    boolean secret = call.expression().methodName().filter(this::isSecret).isPresent();
    return listed(
        Stream.of(call.receiver().map(this::of).orElse(""), secret ? "" : allOf(call.arguments())));
  }

  private String ofVariable(Bound name) {
    return switch (variables
        .computeIfAbsent(name.expression(), _ -> name.code().variable())
        .orElse(null)) {
      case null -> ofConstant(name);
      case LocalSymbol local -> valueOf(local.declaration(), () -> ofLocal(local, name));
      case FieldSymbol field when Declarations.isOwn(field.owner()) ->
          valueOf(field.declaration(), () -> ofField(field, name));
      case FieldSymbol _ -> ofConstant(name);
    };
  }

  private String valueOf(Variable variable, Supplier<String> value) {
    return isSecretName(variable.name()) ? "" : value.get();
  }

  /**
   * Returns the arguments of an enum's constant, or else the name of a constant without a value.
   */
  private String ofConstant(Bound code) {
    String name =
        code.expression().lastName().filter(it -> it.matches("[A-Z][A-Z0-9_]+")).orElse("");
    if (!(code.expression() instanceof Expression.Select select)) {
      return name;
    } else if (name.isEmpty()) {
      // The resolver does not know the fields of an enum's constant.
      return isSecret(select.name()) ? "" : of(code.part(select.scope()));
    }
    Optional<TypeSymbol> owner =
        code.code().part(select.scope()).likelyType().flatMap(JavaType::symbol);
    return owner.filter(Declarations::isOwn).stream()
        .flatMap(type ->
            type.declaration().enumConstants().stream()
                .filter(constant -> constant.name().equals(name))
                .map(constant ->
                    allOf(
                        constant.arguments().stream()
                            .map(it -> new Bound(new TypedExpression(it, type), Map.of()))
                            .toList())))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse(name);
  }

  private String ofLocal(LocalSymbol local, Bound use) {
    List<Bound> passed = use.passedFor(local);
    if (!passed.isEmpty() && local.assignments().isNone()) {
      return allOf(passed);
    }
    Variable declared = local.declaration();
    return settings
        .injectedBy(declared.annotations(), local.owner())
        .or(() ->
            local
                .parameterOf()
                .flatMap(it -> settings.injectedBy(it.declaration().annotations(), it.owner())))
        .orElseGet(() ->
            unlessOpen(
                local,
                () -> {
                  Stream<Bound> elements =
                      local.iterable().or(() -> steps.collectionOf(declared.site())).stream()
                          .map(use::beside);
                  Stream<Bound> values = Stream.concat(use.valuesOf(local).stream(), elements);
                  return listed(
                      Stream.of(allOf(passed), anyOf(values), allOf(appendedTo(local, use))));
                }));
  }

  /** Returns the arguments of all {@code append} calls on a local {@code StringBuilder}. */
  private List<Bound> appendedTo(LocalSymbol builder, Bound use) {
    if (!builder.declaration().type().simpleName().matches("StringB(?:uilder|uffer)|var")) {
      return List.of();
    }
    return appended
        .computeIfAbsent(builder.declaration(), _ -> appendedIn(use.code(), builder))
        .stream()
        .map(use::beside)
        .toList();
  }

  private static List<TypedExpression> appendedIn(TypedExpression use, LocalSymbol builder) {
    return use.method().stream()
        .flatMap(method -> method.partsOf(Expression.Call.class))
        .filter(call -> call.expression().isCallOf("append"))
        .filter(call -> startOf(call).names(builder.declaration()))
        .flatMap(TypedExpression::arguments)
        .toList();
  }

  private static TypedExpression startOf(TypedExpression chain) {
    return chain.receiver().map(KnownTexts::startOf).orElse(chain);
  }

  private String ofField(FieldSymbol field, Bound use) {
    return settings
        .injectedBy(field.declaration().annotations(), field.owner())
        .or(() -> settingReadBy(use))
        .orElseGet(() ->
            unlessOpen(
                field,
                () ->
                    anyOf(
                        fieldValues.computeIfAbsent(field, KnownTexts::valuesOf).stream()
                            .map(value -> new Bound(value, Map.of())))));
  }

  private static List<TypedExpression> valuesOf(FieldSymbol field) {
    List<TypedExpression> own = Declarations.valuesOf(field).toList();
    boolean injected = own.stream().allMatch(TypedExpression::isParameter);
    boolean client =
        CLIENTS.contains(field.declaration().type().simpleName())
            || field.type().symbol().filter(KnownTexts::declaresExchanges).isPresent();
    Stream<TypedExpression> passed =
        own.stream().flatMap(it -> it.local().stream()).flatMap(Declarations::passedByBeans);
    return Stream.concat(
            injected && client ? Declarations.beanOf(field) : own.stream(),
            client || field.type().is("java.lang.String") ? passed : Stream.empty())
        .toList();
  }

  private static boolean declaresExchanges(TypeSymbol type) {
    return type.isInterface()
        && Declarations.isOwn(type)
        && type.declaredMethods()
            .flatMap(method -> method.declaration().annotations().stream())
            .anyMatch(annotation -> annotation.simpleName().endsWith("Exchange"));
  }

  /** Returns nothing for a declaration whose value is being worked out, which ends recursion. */
  private String unlessOpen(Object declaration, Supplier<String> text) {
    if (!open.add(declaration)) {
      return "";
    }
    String result = text.get();
    open.remove(declaration);
    return result;
  }
}
