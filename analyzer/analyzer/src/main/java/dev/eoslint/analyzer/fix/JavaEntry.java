package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A key and a value that Java code puts into a map.
 *
 * @param call {@code put}, {@code setProperty}, {@code Map.of} or the like
 */
record JavaEntry(Expression.Call call, Expression key, Expression value) {

  private static final Set<String> PUTS =
      Set.of(
          "put", "setProperty", "putIfAbsent", "replace", "consumerProperty", "producerProperty");
  private static final Set<String> FACTORIES = Set.of("of", "entry", "singletonMap");

  /** Returns the entry at {@code site}, which is the call or lies in the key or the value. */
  static Optional<JavaEntry> at(JavaCode code, Site site) {
    return code.all(Expression.Call.class)
        .filter(call -> call.site().contains(site))
        .flatMap(call -> in(call).stream())
        .filter(entry -> entry.isAt(site))
        .reduce((outer, inner) -> inner);
  }

  /** Returns the entries that a call makes. */
  static List<JavaEntry> in(Expression.Call call) {
    List<Expression> arguments = call.arguments();
    boolean pairs =
        PUTS.contains(call.name())
            ? arguments.size() == 2
            : FACTORIES.contains(call.name()) && arguments.size() % 2 == 0;
    return IntStream.range(0, pairs ? arguments.size() / 2 : 0)
        .mapToObj(pair -> new JavaEntry(call, arguments.get(2 * pair), arguments.get(2 * pair + 1)))
        .toList();
  }

  /**
   * Returns the entry of {@code setting}. One in a {@code Map.of} without a literal has the whole
   * call as its place, and is told from the others by the name of its key.
   */
  static Optional<JavaEntry> of(Setting setting, JavaCode code, ConfigConstants constants) {
    Site site = SettingSites.entry(setting);
    return at(code, site)
        .or(() ->
            code.at(site, Expression.Call.class).stream()
                .flatMap(call -> in(call).stream())
                .filter(entry -> entry.namesConstantOf(setting.key(), constants))
                .findFirst());
  }

  private boolean namesConstantOf(String kafkaKey, ConfigConstants constants) {
    return Stream.of(ClientRole.values())
        .flatMap(role -> constants.nameOf(role, kafkaKey).stream())
        .anyMatch(name -> key.lastName().filter(own -> name.endsWith("." + own)).isPresent());
  }

  private boolean isAt(Site site) {
    return key.site().contains(site)
        || value.site().contains(site)
        || (call.site().equals(site) && call.arguments().size() == 2);
  }

  /** Returns the range of the key and the value, or the call if it has no other entry. */
  Site site() {
    Site first = key.site();
    return call.arguments().size() == 2 ? call.site() : first.through(value.site());
  }

  /** Returns whether the key is the same in every call of the code, and so is no parameter. */
  boolean hasConstantKey() {
    return key instanceof Expression.Literal
        || key.lastName().filter(JavaEntry::isConstantName).isPresent();
  }

  static boolean isConstantName(String name) {
    return name.matches("[A-Z][A-Z0-9_]*");
  }
}
