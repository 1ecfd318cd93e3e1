package dev.eoslint.analyzer.dialect.effect.script;

import dev.eoslint.analyzer.engine.query.ArgumentOrigins;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the constants that name or spell the script in an argument. It goes by declarations, since
 * a script is set up once, and often through a stream or a digest that the interpreter cannot
 * follow.
 */
final class ScriptSources {
  private static final int MOST_STEPS = 200;
  private static final String SCRIPT_TYPE = "RedisScript";
  private static final Set<String> SETTERS =
      Set.of("setLocation", "setScriptSource", "setScriptText");

  private final Set<Site> seen = new HashSet<>();
  private final Set<String> found = new TreeSet<>();

  private ScriptSources() {}

  /** Returns the text or the file name of the script, if only one flows into the argument. */
  static Optional<String> of(Invocation call, int index) {
    ScriptSources search = new ScriptSources();
    ArgumentOrigins origins = new ArgumentOrigins(call.frame());
    Syntax.argumentsAt(call.site(), call.frame())
        .skip(index)
        .findFirst()
        .flatMap(argument -> origins.at(argument.site()))
        .map(origins::of)
        .ifPresent(all -> all.forEach(search::visit));
    return search.found.stream()
        .findFirst()
        .filter(any -> search.found.size() == 1 && search.seen.size() < MOST_STEPS);
  }

  private void visit(TypedExpression code) {
    Expression expression = code.expression();
    if (seen.size() >= MOST_STEPS || !seen.add(expression.site())) {
      return;
    }
    Optional<String> script =
        code.local().isPresent()
            ? Optional.empty()
            : ConstantTexts.of(expression, code.in()).filter(ScriptSources::isScript);
    if (script.isPresent()) {
      found.add(script.get());
    } else if (expression.lastName().isPresent()) {
      code.variable().ifPresent(this::visit);
    } else if (expression instanceof Expression.Creation) {
      code.arguments().forEach(this::visit);
    } else {
      TreeParts.of(expression).forEach(part -> visit(code.part(part)));
      if (expression instanceof Expression.Call) {
        code.callees().found().forEach(this::visitResults);
      }
    }
  }

  private void visit(VariableSymbol symbol) {
    Variable variable = symbol.declaration();
    TypeSymbol in = symbol.owner();
    Stream<TypedExpression> ofSetters =
        TreeWalk.find(Expression.Call.class, in.declaration())
            .filter(call -> SETTERS.contains(call.name()))
            .map(call -> new TypedExpression(call, in))
            .filter(call -> call.receiver().filter(script -> script.names(variable)).isPresent())
            .flatMap(TypedExpression::arguments);
    List<TypedExpression> values =
        Stream.concat(StepBack.toValues(symbol).stream(), ofSetters).toList();
    values.forEach(this::visit);
    textsOf(variable, "Value", in).filter(ScriptSources::isScript).forEach(found::add);
    // A field that only takes a parameter of its constructor is injected too.
    if (found.isEmpty()
        && isInjectable(variable, in)
        && values.stream().allMatch(value -> value.expression() instanceof Expression.Name)) {
      beanFor(variable, in).ifPresent(this::visitResults);
    }
  }

  private void visitResults(MethodSymbol method) {
    StepBack.toResults(method).forEach(this::visit);
  }

  private static boolean isInjectable(Variable variable, TypeSymbol in) {
    return variable.type().simpleName().endsWith(SCRIPT_TYPE)
        && (in.declaration().fields().contains(variable)
            || in.declaration().methods().stream()
                .anyMatch(method ->
                    method.isConstructor()
                        && !method.isGenerated()
                        && method.parameters().contains(variable)));
  }

  /** Spring takes the only bean of the type, or else the one that has the name. */
  private static Optional<MethodSymbol> beanFor(Variable variable, TypeSymbol in) {
    String name = textsOf(variable, "Qualifier", in).findFirst().orElse(variable.name());
    List<MethodSymbol> all =
        in.project()
            .typesMentioning(SCRIPT_TYPE)
            .flatMap(type ->
                type.declaredMethods(method ->
                    method.hasAnnotation("Bean")
                        && method.returnType().simpleName().endsWith(SCRIPT_TYPE)))
            .toList();
    List<MethodSymbol> chosen =
        all.size() == 1 ? all : all.stream().filter(bean -> nameOf(bean).equals(name)).toList();
    return chosen.stream().findFirst().filter(any -> chosen.size() == 1);
  }

  private static String nameOf(MethodSymbol bean) {
    return bean.declaration().annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("Bean"))
        .flatMap(annotation -> ConstantTexts.in(annotation, bean.owner(), "value", "name").stream())
        .findFirst()
        .orElse(bean.declaration().name());
  }

  private static Stream<String> textsOf(Variable variable, String annotation, TypeSymbol in) {
    return variable.annotations().stream()
        .filter(each -> each.simpleName().equals(annotation))
        .flatMap(each -> ConstantTexts.in(each, in, "value").stream());
  }

  private static boolean isScript(String text) {
    return LuaScript.isOne(text) || FileKind.LUA.isOf(text);
  }
}
