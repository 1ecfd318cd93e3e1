package dev.eoslint.effecttables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.Unlisted;
import dev.eoslint.effecttables.Blocks.Block;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class EffectTablesTest {
  private static final Path LIBRARIES = Path.of(System.getProperty("effect-tables.libraries"));
  private static final Path REPORT = LIBRARIES.resolveSibling("methods-without-row.txt");
  private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString");
  private static final Catalogue CATALOGUE = Catalogue.load();

  private static Jars jars;
  private static List<Block> blocks;

  @BeforeAll
  static void readJars() throws IOException {
    jars = new Jars(LIBRARIES);
    blocks = Blocks.of(CATALOGUE, jars);
  }

  @AfterAll
  static void closeJars() throws IOException {
    jars.close();
  }

  @Test
  void everyRowNamesAMethodThatExists() {
    List<String> missing = new ArrayList<>();
    for (Block block : blocks) {
      Set<String> real = block.methods(jars).map(Jars.Method::name).collect(Collectors.toSet());
      block.rules().rules().stream()
          .flatMap(row -> row.methods().stream().sorted())
          .filter(name -> !OF_OBJECT.contains(name) && !exists(name, real))
          .forEach(name -> missing.add(block.name() + "." + name));
    }

    assertThat(missing).isEmpty();
  }

  private static boolean exists(String name, Set<String> real) {
    return name.endsWith("*")
        ? real.stream().anyMatch(each -> each.startsWith(name.substring(0, name.length() - 1)))
        : real.contains(name);
  }

  @Test
  void theReportListsThePublicMethodsWithoutARow() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Block block : blocks) {
      for (String type : block.named()) {
        withoutRow(type, block)
            .forEach((assumed, names) -> lines.add(type + " " + assumed + " " + names));
      }
    }
    Files.write(REPORT, lines);

    assertThat(lines)
        .filteredOn(line -> line.startsWith("org.redisson.api.RBucket ACTS "))
        .singleElement()
        .asString()
        .contains("getAndDelete")
        .doesNotContain("setIfAbsent,");
  }

  private static Map<Unlisted, Set<String>> withoutRow(String type, Block block) {
    Map<Unlisted, Set<String>> methods = new TreeMap<>();
    jars.methodsOf(type).stream()
        .map(Jars.Method::name)
        .filter(name -> !name.equals("<init>") && !OF_OBJECT.contains(name))
        .filter(name -> block.rules().rule(name, Integer.MAX_VALUE).isEmpty())
        .forEach(name ->
            methods
                .computeIfAbsent(Unlisted.of(CATALOGUE, type, name, 1), any -> new TreeSet<>())
                .add(name));
    return methods;
  }
}
