package dev.eoslint.analyzer.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.ListenerPlaces;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.SuppressionReader;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The comment that a finding prints accepts its item, in each kind of file. */
final class NotCheckedTest {
  private static final Pattern ADVICE =
      Pattern.compile("this comment above (?:the reported line|line (\\d+))");

  @TempDir private Path root;

  /** A bar ends a line, and line 0 stands for the whole file. */
  @ParameterizedTest
  @CsvSource({
    "A.java, class A {|void a() {|pool|.take()|.send();|}}, 5",
    "A.java, /*| * License| */|class A {}, 0",
    "A.kt, fun a() {|send()|}, 2",
    "A.kt, // License|class A, 0",
    "application.yml, a:|  b: >|    send, 3",
    "application.yml, ---|a: send, 0",
    "application.properties, # About|a=send, 0",
    "beans.xml, <?xml version=\"1.0\"?>|<beans/>, 0",
    "beans.xml, <beans>|<bean/>|</beans>, 2",
    "run.sh, #!/bin/sh|send, 0",
    "Dockerfile, FROM a|ENV A=send, 2",
    ".env, A=send, 1",
    "application.conf, a = send, 1",
    "job.sql, SELECT send, 1"
  })
  void printedCommentAcceptsTheItem(String file, String text, int line) throws IOException {
    List<String> lines = new ArrayList<>(List.of(text.split("\\|")));
    Problem problem =
        NotChecked.in(List.of(item(file, line)), List.of(), write(file, lines)).get(0);
    Matcher advice = ADVICE.matcher(problem.fix());
    assertThat(advice.find()).isTrue();
    int above = advice.group(1) == null ? Math.max(line, 1) : Integer.parseInt(advice.group(1));
    lines.add(
        above - 1,
        problem.fixDetails().snippet().orElseThrow().text().replace("<reason>", "reviewed"));

    RuleCatalogue catalogue = new RuleCatalogue(List.of(), Set.of());
    ItemSuppressions items =
        new ItemSuppressions(
            new MainCheckAccount(true, List.of(item(file, line == 0 ? 0 : line + 1))),
            List.of(),
            ListenerPlaces.NONE,
            new Suppressions(
                new SuppressionReader(write(file, lines)).read(List.of(file)), catalogue),
            catalogue,
            Gate.DEFAULT);

    assertThat(items.accountOf(finding -> true, site -> true, site -> true).items())
        .extracting(CheckedItem::outcome)
        .containsExactly(Outcome.ACCEPTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"connector.json", "A.scala"})
  void fileWithoutSuppressionsIsSentToTheBaseline(String file) throws IOException {
    assertThat(
            NotChecked.in(
                List.of(item(file, 0), item(file, 0)), List.of(), write(file, List.of("{}"))))
        .extracting(Problem::fix)
        .containsExactly("Name it. After a review, you can add it to the baseline.");
  }

  @Test
  void adviceBeyondTwoSentencesEndsTheWhy() throws IOException {
    CheckedItem item =
        new CheckedItem(
            MainCheck.AUTO_COMMIT,
            Site.startOf(".env"),
            Outcome.NOT_CHECKED,
            "Unknown.",
            "Name it. Or set it. It may be in a jar.",
            false,
            List.of());

    Problem problem =
        NotChecked.in(List.of(item), List.of(), write(".env", List.of("A=send"))).get(0);

    assertThat(problem.message()).isEqualTo("It is unknown whether auto-commit is off.");
    assertThat(problem.fix()).isEqualTo("Name it. Or set it.");
    assertThat(problem.why())
        .startsWith("Unknown. It may be in a jar.")
        .contains("'# eoslint:ignore[not-checked] <reason>'");
  }

  private static CheckedItem item(String file, int line) {
    Site site = line == 0 ? Site.startOf(file) : new Site(file, line, 1, line, 3);
    return new CheckedItem(
        MainCheck.EFFECTS, site, Outcome.NOT_CHECKED, "Unknown.", "Name it.", false, List.of());
  }

  private SourceTree write(String file, List<String> lines) throws IOException {
    Files.write(root.resolve(file), lines);
    TriggerWords words = TriggerWords.of(List.of("send"), List.of("send"));
    return SourceTree.read(new SourceRequest(root, List.of(root), List.of(), words, true));
  }
}
