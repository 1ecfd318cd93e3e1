package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.fixer.FileChange;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UnifiedDiffTest {

  @Test
  void showsThreeLinesAroundEachChange() {
    assertThat(diff("a:\nb:\nc:\nd:\nacks=1\ne:\nf:\ng:\nh:\ni:\nj:\nk:\nacks=1"))
        .isEqualTo(
            """
            --- a/app.yml
            +++ b/app.yml
            @@ -2,7 +2,7 @@
             b:
             c:
             d:
            -acks=1
            +acks=all
             e:
             f:
             g:
            @@ -10,4 +10,4 @@
             i:
             j:
             k:
            -acks=1
            \\ No newline at end of file
            +acks=all
            \\ No newline at end of file
            """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl.key.password=hunter2",
        "sasl.jaas.config=Module required \\\nname=hunter2;",
        "keystore-key: |\n  hunter2\n  hunter2",
        "- name: API_TOKEN\n  value: hunter2",
        "url=https://me:hunter2@registry",
        "url=jdbc:oracle:thin:berths/hunter2@database:1521/harbor",
        "dsn: berths:hunter2@tcp(database:3306)/harbor",
        "kennwort=hunter2",
        "# berths / hunter2",
        "# was: hunter2",
        "blob: |\n  hunter2==",
        "bootstrap.servers=me:hunter2@kafka:9092",
        "db.pass: hunter2",
        "id=${api.token:hunter2}",
        "word=hunter2\napi.secret=${word}",
        "put(SASL_JAAS_CONFIG, \"\"\"\nhunter2\n\"\"\");",
        "title=\u001B[2Jhunter2"
      })
  void contextStopsBeforeASensitiveValue(String secret) {
    assertThat(diff(secret + "\na:\nacks=1\nb:\n" + secret + "\n"))
        .endsWith(" @@\n a:\n-acks=1\n+acks=all\n b:\n")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{password: hunter2, acks=1}",
        "{pin: hunter, acks=1}",
        "OPTS: -Durl=jdbc:oracle:thin:berths/hunter@database -Dacks=1",
        "acks=1 # berths/hunter2",
        "acks=1 # The password is hunter."
      })
  void masksOtherDataOnAChangedLine(String line) {
    assertThat(diff(line + "\n")).contains("acks=all").doesNotContain("hunter");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "connect(\"berths\", \"hunter\");\nput(\"acks\", \"1\");",
        "put(\"acks\", \"1\");\n/*\nhunter\n*/",
        "String a = \"\"\"\nhunter\n\"\"\"; put(\"acks\", \"1\");",
        "Map.of(\"db.pw\", \"hunter\", \"acks\", \"1\");"
      })
  void showsNoOtherLiteralOrCommentOfCode(String code) {
    assertThat(diff("A.java", code, code.replace("\"1\"", "\"all\"")))
        .contains("\"acks\", \"all\"")
        .doesNotContain("hunter");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A.java | put("acks", "1"); // Latency matters.                | "1"   | "all"
          A.java | Map.of("bootstrap.servers", "a:9092", "acks", "1")   | "1"   | "all"
          A.java | String NAME = "tx-";                                 | "tx-" | "tx-" + host("a")
          a.yml  | {bootstrap-servers: 'a:9092,b:9092', acks: 1} # fast | : 1   | : all
          A.java | setTransactionIdPrefix(a ? "b" : "c");                | );    | + host());
          a.env  | APP_NAME=tx                                          | =tx   | =tx-${HOSTNAME:a}
          """)
  void showsAnOrdinaryChangedLineWhole(String file, String line, String old, String replacement) {
    String fixed = line.replace(old, replacement);

    assertThat(diff(file, line + "\n", fixed + "\n")).endsWith("-" + line + "\n+" + fixed + "\n");
  }

  @Test
  void aCommentAboutSecretsHidesOnlyItself() {
    assertThat(diff("# no password here\n  a:\n  acks=1\n"))
        .endsWith("   a:\n-  acks=1\n+  acks=all\n");
  }

  private static String diff(String before) {
    return diff("app.yml", before, before.replace("acks=1", "acks=all"));
  }

  private static String diff(String file, String before, String after) {
    return new UnifiedDiff(new FileChange(file, before, after, StandardCharsets.UTF_8)).text();
  }
}
