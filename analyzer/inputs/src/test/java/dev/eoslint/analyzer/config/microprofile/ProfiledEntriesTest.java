package dev.eoslint.analyzer.config.microprofile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.RandomText;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ProfiledEntriesTest {

  private static final List<String> WEAKEST_FIRST =
      List.of(
          "microprofile-config.properties",
          "application.properties",
          "application-eu.properties",
          "config/application.properties");

  @Test
  void profileReadsOnlyItsOwnEntriesHoweverManyOthersThereAre() {
    String others =
        IntStream.range(0, 1_000)
            .mapToObj(number -> "%p" + number + ".a=1\n")
            .collect(Collectors.joining());

    assertThat(
            new ProfiledEntries(List.of(read("application.properties", "a=0\n" + others)))
                .sizeWith(List.of("prod", "p7")))
        .isEqualTo(2);
  }

  @Test
  void randomFilesHaveTheWinnersOfReadingThemInOrder() {
    RandomText random = new RandomText(26);
    for (int round = 0; round < 300; round++) {
      List<ConfigFile> files =
          WEAKEST_FIRST.stream()
              .map(path ->
                  read(
                      path,
                      random.upTo(
                          6,
                          "a=1\n",
                          "b=1\n",
                          "%prod.a=1\n",
                          "%eu.a=1\n",
                          "%eu,prod.b=1\n",
                          "%us.b=1\n")))
              .toList();
      List<String> active =
          List.of(random.oneOf("prod", "prod eu", "eu prod", "prod us").split(" ", -1));

      assertThat(new ProfiledEntries(files).winners(active)).isEqualTo(inOrder(files, active));
    }
  }

  private static Map<String, ConfigEntry> inOrder(List<ConfigFile> files, List<String> active) {
    Map<String, ConfigEntry> winners = new HashMap<>();
    for (ConfigFile file : files) {
      if (file.documents().get(0).path().contains("-eu") && !active.contains("eu")) {
        continue;
      }
      List<ConfigEntry> entries = file.documents().get(0).entries();
      entries.stream()
          .filter(entry -> !entry.key().startsWith("%"))
          .forEach(entry -> winners.put(entry.key(), entry));
      for (String profile : active) {
        entries.stream()
            .filter(entry -> entry.key().contains(profile))
            .forEach(
                entry -> winners.put(entry.key().substring(entry.key().indexOf('.') + 1), entry));
      }
    }
    return winners;
  }

  private static ConfigFile read(String path, String content) {
    return ConfigReaders.properties().read(new SourceText(path, content));
  }
}
