package dev.eoslint.analyzer.dialect.spring.manager;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.TransactionManagers.Kind;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.stream.Stream;

/** Tells from its bean method what a transaction manager opens transactions on. */
public final class ManagerKinds {

  private ManagerKinds() {}

  public static Kind of(SpringBeans.Bean bean) {
    List<String> types = classesOf(bean);
    if (types.stream().anyMatch(type -> type.contains("Chained"))) {
      return chainIn(bean.method());
    }
    return types.stream().anyMatch(type -> type.contains("Kafka")) ? Kind.KAFKA : Kind.DATABASE;
  }

  /** Returns whether a manager is of a class that does not cover the writes of {@code store}. */
  static boolean isForeignTo(Store store, SpringBeans.Bean bean) {
    return classesOf(bean).stream()
        .anyMatch(type ->
            type.contains("Mongo")
                || (store == Store.JPA && (type.contains("Jdbc") || type.contains("DataSource"))));
  }

  /**
   * A bean is often declared as a {@code PlatformTransactionManager}, so what it creates counts
   * too.
   */
  private static List<String> classesOf(SpringBeans.Bean bean) {
    return Stream.concat(
            Stream.of(bean.type().simpleName()),
            CalledNames.in(bean.method().declaration()).stream()
                .filter(name -> name.startsWith(CalledNames.ofCreation(""))))
        .filter(name -> name.endsWith("TransactionManager"))
        .toList();
  }

  /** Knows a chain of two managers, of which one is Kafka's. */
  private static Kind chainIn(MethodSymbol method) {
    List<Boolean> kafka =
        method
            .find(Expression.Creation.class)
            .filter(creation -> creation.type().simpleName().contains("Chained"))
            .flatMap(creation -> creation.arguments().stream())
            .map(argument -> isKafkaManager(argument, method))
            .toList();
    if (kafka.equals(List.of(true, false))) {
      return Kind.KAFKA_AROUND_DATABASE;
    }
    return kafka.equals(List.of(false, true)) ? Kind.DATABASE_AROUND_KAFKA : Kind.UNKNOWN;
  }

  private static boolean isKafkaManager(Expression argument, MethodSymbol method) {
    String name = "";
    if (argument instanceof Expression.Name variable) {
      name =
          method.part(variable).likelyType().map(JavaType::simpleName).orElse("")
              + variable.identifier();
    } else if (argument instanceof Expression.Call call) {
      name = call.name();
    } else if (argument instanceof Expression.Creation creation) {
      name = creation.type().simpleName();
    }
    return Guess.KAFKA_NAME.matches(name);
  }
}
