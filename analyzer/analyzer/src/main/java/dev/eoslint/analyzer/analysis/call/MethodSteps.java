package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists the expressions of methods, with the loops around them. */
final class MethodSteps {
  private static final Set<String> ITERATING = ApiTables.names("iterating-methods");
  private static final Set<String> STREAMING = ApiTables.names("streaming-methods");

  /** An expression, and the number of loops around it in its method. */
  record Step(TypedExpression code, int loops) {
    Site site() {
      return code.expression().site();
    }
  }

  private final JavaProject project;
  private final Map<Site, Optional<MethodSymbol>> methods = new HashMap<>();
  private final Map<MethodSymbol, List<Step>> steps = new HashMap<>();
  private final Map<Site, TypedExpression> collections = new HashMap<>();

  MethodSteps(JavaProject project) {
    this.project = project;
  }

  /** Returns the method of the project's own code that holds a site. */
  Optional<MethodSymbol> around(Site site) {
    return methods.computeIfAbsent(
        site,
        _ ->
            project.sources().file(site.file()).stream()
                .filter(file -> !file.isInLibrary() && site.hasExtension(".java"))
                .flatMap(file -> project.typesIn(file).stream())
                .flatMap(TypeSymbol::declaredMethods)
                .filter(method -> method.declaration().site().contains(site))
                .filter(method -> !method.declaration().isGenerated())
                .findFirst());
  }

  List<Step> in(MethodSymbol method) {
    return steps.computeIfAbsent(method, this::list);
  }

  /** Returns what a method reference, or the parameter of a lambda, gets the elements of. */
  Optional<TypedExpression> collectionOf(Site receiver) {
    return Optional.ofNullable(collections.get(receiver));
  }

  private List<Step> list(MethodSymbol method) {
    List<Site> loops = new ArrayList<>();
    method.find(Statement.Loop.class).forEach(loop -> loops.add(loop.body().site()));
    List<TypedExpression> code = method.partsOf(Expression.class).toList();
    for (TypedExpression call : code) {
      if (iterates(call.expression())) {
        for (Expression argument : call.expression().arguments()) {
          if (argument.isFunction()) {
            loops.add(argument.site());
            call.receiver().ifPresent(collection -> feed(argument, collection));
          }
        }
      }
    }
    return code.stream()
        .map(each ->
            new Step(
                each,
                (int) loops.stream().filter(it -> it.contains(each.expression().site())).count()))
        .toList();
  }

  private void feed(Expression function, TypedExpression collection) {
    collections.put(function.site(), collection);
    if (function instanceof Expression.Lambda lambda) {
      lambda.parameters().forEach(parameter -> collections.put(parameter.site(), collection));
    }
  }

  private static boolean iterates(Expression code) {
    return code instanceof Expression.Call call
        && (ITERATING.contains(call.name())
            || call.scope().filter(MethodSteps::streams).isPresent());
  }

  private static boolean streams(Expression chain) {
    return chain instanceof Expression.Call call
        && (STREAMING.contains(call.name())
            || call.scope().filter(MethodSteps::streams).isPresent());
  }
}
