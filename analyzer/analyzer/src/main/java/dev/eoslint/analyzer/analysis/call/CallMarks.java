package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.CallUse;
import dev.eoslint.analyzer.source.SecretNames;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the hashes of a call. Users store them, so a call must keep them in every release. */
final class CallMarks {
  private static final int DEEPEST = 40;
  private static final Set<String> DESCRIBING = ApiTables.names("statement-annotations");
  private static final Pattern INCONSTANT = Pattern.compile("[\\s\\P{ASCII}]+");
  private static final Pattern USER_INFO = Pattern.compile("(?<=://)[^/@\\s\\x1f]*+@");
  private static final Pattern PARAMETER = Pattern.compile("([?&;][\\w.-]++)=[^&;\\s\\x1f]*+");
  private static final Pattern TARGET =
      Pattern.compile(
          "(?i)\\s*+\\{?\\s*+(?:call|exec|update|(?:insert|merge)\\s++into|delete\\s++from)\\s++[\\w.\"`]++"
              + "|(?:\\w++:/|\\$?\\{[^}]*+})?/[^?\\s]*+");

  /** The parts of an address that can change while it names the same operation. */
  private static final Pattern INCIDENTAL = Pattern.compile("\\{[^}]*+}|%s|/v\\d++(?=/)");

  /** The parts of a {@link CallUse}. */
  record Marks(String mark, String target) {}

  private final KnownTexts texts;
  private final Function<MethodSymbol, List<String>> mapped;

  CallMarks(KnownTexts texts, Function<MethodSymbol, List<String>> mapped) {
    this.texts = texts;
    this.mapped = mapped;
  }

  Marks of(Bound call, int loops) {
    String declared = declaredFor(call);
    String known = withoutSecrets(KnownTexts.listed(Stream.of(declared, texts.givenTo(call))));
    // Without a statement, the classes of the arguments tell what a bus or a client is asked for.
    String commands = known.isEmpty() ? createdFor(call) : "";
    String whole = String.join("\n", calleeOf(call, 0), known, commands);
    String target =
        KnownTexts.oneOf(
            Pattern.compile(KnownTexts.SEPARATOR)
                .splitAsStream(known)
                .map(TARGET::matcher)
                .filter(Matcher::lookingAt)
                .map(start ->
                    INCIDENTAL
                        .matcher(compact(start.group()))
                        .replaceAll("")
                        .toLowerCase(Locale.ROOT)));
    return new Marks(
        CallUse.hashOf(compact(whole) + "\n" + loops),
        target.isEmpty() ? "" : CallUse.hashOf(target));
  }

  /** Drops the layout, and the letters that depend on the encoding which a build declares. */
  private static String compact(String text) {
    return INCONSTANT.matcher(text).replaceAll("");
  }

  private static String withoutSecrets(String text) {
    return PARAMETER
        .matcher(USER_INFO.matcher(text).replaceAll(""))
        .replaceAll(pair ->
            SecretNames.isSecret(pair.group(1)) || pair.group(1).matches("(?i).(?:key|sig|code)")
                ? "$1"
                : "$0");
  }

  private static String createdFor(Bound call) {
    return KnownTexts.listed(
        call.arguments().stream()
            .map(argument -> originOf(argument, 0).expression())
            .map(it -> it instanceof Expression.Creation made ? made.type().simpleName() : ""));
  }

  /** Returns the expression that a local variable or a parameter stands for. */
  private static Bound originOf(Bound code, int depth) {
    Optional<LocalSymbol> local = code.code().local();
    List<Bound> values =
        local.stream()
            .flatMap(it -> Stream.concat(code.passedFor(it).stream(), code.valuesOf(it).stream()))
            .filter(value -> !value.expression().isNull())
            .toList();
    return values.isEmpty() || depth > DEEPEST ? code : originOf(values.getFirst(), depth + 1);
  }

  /** Returns the type that a chain of calls starts from, and the methods of that chain. */
  private String calleeOf(Bound written, int depth) {
    Bound code = originOf(written, 0);
    Expression expression = code.expression();
    if (depth > DEEPEST) {
      return "";
    } else if (expression.methodName().isPresent()) {
      Optional<MethodSymbol> own = code.ownCallees().findFirst();
      if (own.filter(CallMarks::isHelper).isPresent()) {
        return ofHelper(code, own.orElseThrow(), depth);
      }
      String name =
          own.map(this::statementOf).filter(text -> !text.isEmpty()).isPresent()
              ? ""
              : expression.methodName().orElseThrow();
      return code.receiver().map(it -> calleeOf(it, depth + 1)).orElse("") + "." + name;
    } else if (expression instanceof Expression.Assignment change) {
      return change.target().lastName().orElse("") + change.operator();
    } else if (expression instanceof Expression.Creation made) {
      return nameOf(code.code().in().resolve(made.type()));
    } else if (expression.lastName().isPresent()) {
      return code.code()
          .variable()
          .map(variable -> typeOf(variable, code))
          .orElseGet(() -> expression.lastName().orElseThrow());
    }
    return Stream.concat(
            TreeParts.of(expression).stream().map(code::part),
            StepBack.toResults(code.code()).stream().map(code::beside))
        .map(part -> calleeOf(part, depth + 1))
        .collect(Collectors.joining());
  }

  /** Leaves out the type of an element or of a lambda's parameter, which code need not write. */
  private String typeOf(VariableSymbol variable, Bound use) {
    return use.code().local().isPresent() && !use.code().isParameter()
        ? ""
        : nameOf(variable.type());
  }

  private static boolean isHelper(MethodSymbol method) {
    return method.declaration().body().isPresent();
  }

  /**
   * Returns the text that stands for a helper in a mark: the call whose result it returns, or else
   * the fields that it assigns. Its name is left out, so that it can be renamed.
   */
  private String ofHelper(Bound call, MethodSymbol helper, int depth) {
    return call.resultsOf(helper, texts.steps())
        .findFirst()
        .map(result -> calleeOf(result, depth + 1))
        .orElseGet(() ->
            helper
                .find(Expression.class)
                .flatMap(code -> code.assigned().flatMap(Expression::lastName).stream())
                .map(field -> field + "=")
                .collect(Collectors.joining()));
  }

  /**
   * Returns the name of a library's type. One of the project is known by what it extends, or by its
   * annotations, so that it can be renamed.
   */
  private String nameOf(JavaType type) {
    Optional<TypeSymbol> own = type.symbol().filter(Declarations::isOwn);
    if (own.isEmpty()) {
      return type.simpleName();
    }
    TypeSymbol symbol = own.orElseThrow();
    String parents =
        symbol.declaration().extended().stream()
            .map(CallMarks::spelling)
            .collect(Collectors.joining(","));
    boolean described =
        !symbol.isInterface()
            || symbol.declaredMethods().anyMatch(it -> !statementOf(it).isEmpty());
    return parents.isEmpty() && !described ? type.simpleName() : parents;
  }

  private static String spelling(TypeName type) {
    return type.simpleName() + type.arguments().stream().map(CallMarks::spelling).toList();
  }

  /** Returns the statement or address that the interface of a repository or client declares. */
  private String declaredFor(Bound call) {
    return KnownTexts.oneOf(
        call.ownCallees()
            .filter(method -> !isHelper(method))
            .map(method ->
                KnownTexts.listed(
                    Stream.of(
                        textOf(method.owner().declaration().annotations(), method.owner()),
                        statementOf(method)))));
  }

  private String statementOf(MethodSymbol method) {
    String text = KnownTexts.listed(mapped.apply(method).stream());
    return text.isEmpty() ? textOf(method.declaration().annotations(), method.owner()) : text;
  }

  /** Returns the names and strings of the annotations that have any and describe a call. */
  private String textOf(List<Annotation> annotations, TypeSymbol scope) {
    return KnownTexts.oneOf(
        annotations.stream()
            .filter(annotation -> DESCRIBING.contains(annotation.simpleName()))
            .map(annotation -> {
              String[] members =
                  annotation.members().keySet().stream()
                      .filter(member -> !member.equals("headers"))
                      .toArray(String[]::new);
              String strings =
                  KnownTexts.oneOf(
                      ConstantTexts.in(annotation, scope, members).stream()
                          .map(text -> texts.settings().resolved(text, annotation.site())));
              return strings.isEmpty()
                  ? ""
                  : annotation.simpleName() + KnownTexts.SEPARATOR + strings;
            }));
  }
}
