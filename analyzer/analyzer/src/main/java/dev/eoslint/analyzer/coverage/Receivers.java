package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.coverage.DeclaredTypes.Declared;
import dev.eoslint.analyzer.coverage.DeclaredTypes.Written;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The declared types of the expressions of one file, as far as they can lead to a client. */
record Receivers(FileSyntax syntax, DeclaredTypes types) {
  private static final String STREAM = "org.apache.kafka.streams.kstream.KStream";

  /** Longer chains are not followed, and broken code can declare a variable with itself. */
  private static final int MOST_STEPS = 100;

  /** The methods of libraries that return a client, whatever their receiver is. */
  private static final Map<String, String> FACTORIES =
      Map.of(
          "createProducer", "org.apache.kafka.clients.producer.Producer",
          "createConsumer", "org.apache.kafka.clients.consumer.Consumer",
          "createOutbound", "reactor.kafka.sender.KafkaOutbound",
          "toStream", STREAM);

  /** The methods whose result holds the same as their receiver. */
  private static final Set<String> VIEWS = Set.of("values", "stream", "iterator", "entrySet");

  /** The methods that give their function a client that is like their receiver. */
  private static final Set<String> TRANSACTIONS =
      Set.of("executeInTransaction", "withTransaction", "withTransactionAndAck");

  /**
   * Returns the type of the table that the receiver of a call at {@code site} has. Where a class of
   * the project overrides the method, the endpoint is in that code.
   */
  Optional<String> listed(Optional<Expression> receiver, String method, Site site) {
    if (receiver.filter(scope -> !isSelf(scope)).isPresent()) {
      return typeOf(receiver.get(), 0)
          .filter(type -> types.declared(type).filter(own -> overrides(own, method)).isEmpty())
          .flatMap(types::listed);
    }
    boolean inherited = receiver.filter(Expression.Super.class::isInstance).isPresent();
    return around(site)
        .takeWhile(type -> inherited || !overrides(type, method))
        .flatMap(type -> types.listedAbove(type).stream())
        .findFirst();
  }

  private boolean overrides(Declared type, String method) {
    return types.lineage(type).stream()
        .flatMap(each -> each.declaration().methods().stream())
        .anyMatch(each -> each.name().equals(method) && each.body().isPresent());
  }

  Optional<Written> typeOf(Expression expression) {
    return typeOf(expression, 0);
  }

  /** Returns the declaration of the variable or field that an expression names. */
  Optional<Variable> variable(Expression expression) {
    if (expression instanceof Expression.Name name) {
      return syntax
          .local(name)
          .map(FileSyntax.Local::variable)
          .or(() -> ownField(name.identifier(), name.site()));
    }
    return expression instanceof Expression.Select select && isSelf(select.scope())
        ? ownField(select.name(), select.site())
        : Optional.empty();
  }

  private Optional<Variable> ownField(String name, Site site) {
    return around(site).flatMap(type -> type.declaration().field(name).stream()).findFirst();
  }

  private Optional<Written> typeOf(Expression expression, int steps) {
    if (steps > MOST_STEPS) {
      return Optional.empty();
    } else if (expression instanceof Expression.Name name) {
      return ofName(name, steps + 1);
    } else if (expression instanceof Expression.Select select) {
      return field(owners(select.scope(), steps + 1), select.name());
    } else if (expression instanceof Expression.Call call) {
      return ofCall(call, steps + 1);
    } else if (expression instanceof Expression.Creation creation) {
      return here(creation.type());
    } else if (expression instanceof Expression.Cast cast) {
      return here(cast.type());
    } else if (expression instanceof Expression.TypeExpression type) {
      return here(type.type());
    } else if (expression instanceof Expression.Conditional choice) {
      return typeOf(choice.whenTrue(), steps + 1);
    } else if (expression instanceof Expression.ArrayAccess element) {
      return typeOf(element.array(), steps + 1);
    }
    return Optional.empty();
  }

  /** A name that no variable has is a type, as before a static call. */
  private Optional<Written> ofName(Expression.Name name, int steps) {
    Optional<FileSyntax.Local> local = syntax.local(name);
    return local.isPresent()
        ? ofLocal(local.get(), steps)
        : field(around(name.site()), name.identifier())
            .or(() -> named(name.identifier(), name.site()));
  }

  private Optional<Written> ofLocal(FileSyntax.Local local, int steps) {
    Variable variable = local.variable();
    if (!variable.type().isInferred()) {
      return here(variable.type());
    } else if (variable.initialiser().isPresent()) {
      return typeOf(variable.initialiser().get(), steps);
    } else if (local.iterable().isPresent()) {
      return typeOf(local.iterable().get(), steps).flatMap(Written::content);
    }
    return syntax.callWithLambda(local.scope()).flatMap(call -> ofLambdaParameter(call, steps));
  }

  private Optional<Written> ofLambdaParameter(Expression.Call call, int steps) {
    Optional<Written> receiver = call.scope().flatMap(scope -> typeOf(scope, steps));
    return TRANSACTIONS.contains(call.name()) ? receiver : receiver.flatMap(Written::content);
  }

  private Optional<Written> ofCall(Expression.Call call, int steps) {
    Optional<Expression> scope = call.scope().filter(each -> !isSelf(each));
    Optional<Written> receiver = scope.flatMap(each -> typeOf(each, steps));
    Stream<Declared> owners =
        scope.isEmpty() ? around(call.site()) : receiver.flatMap(types::declared).stream();
    return owners
        .flatMap(type -> types.lineage(type).stream())
        .flatMap(
            type ->
                type.declaration().methods(call.name(), call.arguments().size()).stream()
                    .map(method -> new Written(method.returnType(), type.file())))
        .findFirst()
        .or(() -> receiver.flatMap(known -> ofLibraryCall(known, call)));
  }

  private Optional<Written> ofLibraryCall(Written receiver, Expression.Call call) {
    String method = call.name();
    String type = types.listed(receiver).orElse("");
    boolean ofKafka =
        DeclaredTypes.meanings(receiver.name().name(), receiver.file()).stream()
            .anyMatch(
                name -> name.matches("(org\\.apache|org\\.springframework|reactor)\\.kafka\\..*"));
    if (ofKafka && FACTORIES.containsKey(method)) {
      return named(FACTORIES.getOrDefault(method, ""), call.site());
    } else if (type.endsWith(".StreamsBuilder") && !method.equals("build")) {
      return named(STREAM, call.site());
    } else if (type.startsWith("org.apache.kafka.streams.")
        || (!type.isEmpty() && method.equals("create"))) {
      // What is done to a stream yields a stream again, or something without the method to().
      return Optional.of(receiver);
    } else if (VIEWS.contains(method)) {
      return Optional.of(receiver);
    }
    return LibraryName.HOLDER_ACCESSOR.matches(method) ? receiver.content() : Optional.empty();
  }

  private Stream<Declared> owners(Expression scope, int steps) {
    return isSelf(scope)
        ? around(scope.site())
        : typeOf(scope, steps).flatMap(types::declared).stream();
  }

  private Optional<Written> field(Stream<Declared> owners, String name) {
    return owners
        .flatMap(type -> types.lineage(type).stream())
        .flatMap(
            type ->
                type.declaration().field(name).stream()
                    .map(field -> new Written(field.type(), type.file())))
        .findFirst();
  }

  private Stream<Declared> around(Site site) {
    return syntax.typesAround(site).stream().map(type -> new Declared(type, syntax.file()));
  }

  private Optional<Written> named(String name, Site site) {
    return here(new TypeName(site, name, List.of(), 0));
  }

  private Optional<Written> here(TypeName type) {
    return Optional.of(new Written(type, syntax.file()));
  }

  private static boolean isSelf(Expression scope) {
    return scope instanceof Expression.This || scope instanceof Expression.Super;
  }
}
