package dev.eoslint.effecttables;

import dev.eoslint.analyzer.dialect.effect.catalogue.CallRule;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.catalogue.TypeRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the real types that each block of the tables describes: those that it names, and those that
 * a row which yields one of them really returns, as the steps of a fluent API do.
 */
final class Blocks {
  /** The rows that several types share. */
  record Block(TypeRules rules, Set<String> named, Set<String> reached) {
    String name() {
      return named.iterator().next();
    }

    Stream<Jars.Method> methods(Jars jars) {
      return reached.stream().flatMap(type -> jars.methodsOf(type).stream());
    }
  }

  /** Interfaces that mark generated classes, with the class that those extend. */
  private static final Map<String, String> GENERATED =
      Map.of("io.quarkus.grpc.MutinyStub", "io.grpc.stub.AbstractStub");

  private final Catalogue catalogue;
  private final Jars jars;
  private final Map<TypeRules, Block> blocks = new HashMap<>();

  private Blocks(Catalogue catalogue, Jars jars) {
    this.catalogue = catalogue;
    this.jars = jars;
  }

  static List<Block> of(Catalogue catalogue, Jars jars) {
    return new Blocks(catalogue, jars).find();
  }

  private List<Block> find() {
    new TreeMap<>(catalogue.rules())
        .forEach((type, rules) -> {
          Block block =
              blocks.computeIfAbsent(
                  rules, shared -> new Block(shared, new TreeSet<>(), new TreeSet<>()));
          block.named().add(type);
          block.reached().add(GENERATED.getOrDefault(type, type));
        });
    List<Block> all = new ArrayList<>(blocks.values());
    all.sort(Comparator.comparing(Block::name));
    boolean grew = true;
    while (grew) {
      grew = false;
      for (Block block : all) {
        for (Jars.Method method : block.methods(jars).toList()) {
          grew |= follow(block, method);
        }
      }
    }
    return all;
  }

  private boolean follow(Block block, Jars.Method method) {
    List<String> results =
        method.name().equals("<init>") ? List.copyOf(block.named()) : List.of(method.result());
    return block
        .rules()
        .rule(method.name(), Integer.MAX_VALUE)
        .flatMap(row -> yieldedBy(row, block))
        .filter(next -> next.named().stream().anyMatch(type -> isAkin(type, results.get(0))))
        .filter(next -> next.reached().addAll(results))
        .isPresent();
  }

  private Optional<Block> yieldedBy(CallRule row, Block block) {
    Optional<RowStep> creation =
        row.steps().stream().filter(step -> step.kind() == RowStep.Kind.NEW).findFirst();
    return creation.isPresent()
        ? catalogue.rulesOf(creation.get().text()).map(blocks::get)
        : Optional.of(block).filter(same -> !row.acts() && !row.isInert());
  }

  /** A getter of a builder returns a string or a list, which is no step of it. */
  private static boolean isAkin(String type, String other) {
    return other.startsWith(type.replaceFirst("^((?:[a-z]\\w*\\.){1,2}).*", "$1"));
  }
}
