package dev.eoslint.stores;

import static java.util.stream.Collectors.groupingBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What generated listeners do on the real stores, as a new run or a file tells it. */
final class Observations {

  static final Path RECORDED = Path.of("src/test/resources/combinations/observed.txt");

  private Observations() {}

  static Map<Combination, Harm> run(Collection<Combination> all, Servers servers, Path folder)
      throws IOException, InterruptedException {
    Map<Combination, Harm> observed = byName();
    Map<String, List<Combination>> byService =
        new TreeMap<>(all.stream().collect(groupingBy(each -> each.client() + "-" + each.boot())));
    for (Map.Entry<String, List<Combination>> service : byService.entrySet()) {
      RunningServer server = servers.running(service.getValue().get(0).parts().server());
      observed.putAll(
          SharedService.observe(service.getValue(), server, folder.resolve(service.getKey())));
    }
    return observed;
  }

  static Map<Combination, Harm> read(Path file) throws IOException {
    Map<Combination, Harm> observed = byName();
    for (String line : Files.readAllLines(file)) {
      String[] words = line.split(" ", 2);
      observed.put(Combination.named(words[0]), Harm.valueOf(words[1]));
    }
    return observed;
  }

  static void write(Map<Combination, Harm> observed, Path file) throws IOException {
    Files.write(
        file,
        observed.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList());
  }

  private static Map<Combination, Harm> byName() {
    return new TreeMap<>(Comparator.comparing(Combination::toString));
  }
}
