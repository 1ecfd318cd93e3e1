package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the registered interceptors of one family of clients: classes, lambdas and methods. */
final class InterceptorCode {

  private final Set<String> interfaces = new TreeSet<>();
  private final Map<TypeSymbol, Set<String>> registrationsIn = new LinkedHashMap<>();
  private final Set<TypeSymbol> classes = new LinkedHashSet<>();
  private final Set<Interceptor> inline = new LinkedHashSet<>();
  private final boolean collectsBeans;
  private boolean registersAny;

  InterceptorCode(String family, JavaProject project, Catalogue catalogue) {
    this.collectsBeans = catalogue.isMarked("collects-interceptors", family);
    catalogue.interceptors().entrySet().stream()
        .filter(entry -> entry.getValue().equals(family))
        .forEach(entry -> interfaces.add(entry.getKey()));
    interfaces.stream()
        .flatMap(type -> project.filesContaining(JavaType.library(type).simpleName()).stream())
        .flatMap(file -> project.typesIn(file).stream())
        .forEach(type -> registrationsIn.put(type, new HashSet<>()));
    for (String call : catalogue.marks().getOrDefault("registers-" + family, Set.of())) {
      String method = call.substring(call.indexOf('.') + 1);
      project.filesContaining(call.substring(0, call.indexOf('.'))).stream()
          .filter(file -> project.contentOf(file).contains(method))
          .flatMap(file -> project.typesIn(file).stream())
          .forEach(
              type -> registrationsIn.computeIfAbsent(type, key -> new HashSet<>()).add(method));
    }
    registrationsIn.forEach(this::findInline);
    registrationsIn.keySet().stream()
        .filter(type -> !Collections.disjoint(type.superTypeNames(), interfaces) && isUsed(type))
        .forEach(this::addClass);
  }

  Stream<Interceptor> all() {
    return Stream.concat(
        classes.stream().map(type -> new Interceptor(type, Optional.empty())), inline.stream());
  }

  /** A bean needs no mention by name: it is injected by type, or the library collects it. */
  private boolean isUsed(TypeSymbol type) {
    boolean mentioned =
        type.outer().isPresent()
            || type.project().filesContaining(type.declaration().name()).size() > 1;
    boolean collected = registersAny || collectsBeans;
    return mentioned || (collected && !type.declaration().annotations().isEmpty());
  }

  /** Adds a type with its anonymous classes, in which a gRPC interceptor sets its headers. */
  private void addClass(TypeSymbol type) {
    type.withAnonymous().forEach(classes::add);
  }

  private void findInline(TypeSymbol owner, Set<String> registrations) {
    owner.declaration().fields().forEach(field -> addIfInterceptor(field, owner));
    for (Method method : owner.declaration().methods()) {
      if (interfaces.contains(owner.resolve(method.returnType()).name())) {
        TreeWalk.find(Statement.Return.class, method)
            .flatMap(result -> result.value().stream())
            .forEach(value -> add(value, owner));
      }
    }
    new TreeWalk(
            statement -> {
              if (statement instanceof Statement.LocalVariables locals) {
                locals.variables().forEach(variable -> addIfInterceptor(variable, owner));
              }
            },
            expression -> {
              if (expression instanceof Expression.Call call && registers(call, registrations)) {
                registersAny = true;
                call.arguments().forEach(argument -> add(argument, owner));
              }
            })
        .visit(owner.declaration());
  }

  private static boolean registers(Expression.Call call, Set<String> registrations) {
    return registrations.contains(call.name())
        || (call.name().equals("add")
            && call.scope().orElse(null) instanceof Expression.Call list
            && registrations.contains(list.name()));
  }

  private void addIfInterceptor(Variable variable, TypeSymbol owner) {
    variable
        .initialiser()
        .filter(value -> interfaces.contains(owner.resolve(variable.type()).name()))
        .ifPresent(value -> add(value, owner));
  }

  private void add(Expression value, TypeSymbol owner) {
    if (value.isFunction()) {
      inline.add(new Interceptor(owner, Optional.of(value)));
    } else if (value instanceof Expression.Creation creation) {
      creation.body().map(owner::inner).ifPresent(this::addClass);
    } else if (value instanceof Expression.Call wrapper) {
      wrapper.arguments().forEach(argument -> add(argument, owner));
    }
  }
}
