package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.fixer.FileChange;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnifiedDiffTest {

  @Test
  void showsThreeLinesAroundEachChange() {
    assertThat(diff("a\nb\nc\nd\nacks=1\ne\nf\ng\nh\ni\nj\nk\nacks=1"))
        .isEqualTo(
            """
            --- a/app.yml
            +++ b/app.yml
            @@ -2,7 +2,7 @@
             b
             c
             d
            -acks=1
            +acks=all
             e
             f
             g
            @@ -10,4 +10,4 @@
             i
             j
             k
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
        "db.pass: hunter2",
        "id=${api.token:hunter2}",
        "word=hunter2\napi.secret=${word}",
        "put(SASL_JAAS_CONFIG, \"\"\"\nhunter2\n\"\"\");",
        "title=\u001B[2Jhunter2"
      })
  void contextStopsBeforeASensitiveValue(String secret) {
    assertThat(diff(secret + "\na\nacks=1\nb\n" + secret + "\n"))
        .endsWith(" @@\n a\n-acks=1\n+acks=all\n b\n")
        .doesNotContain("hunter2");
  }

  @Test
  void masksASecretOnAChangedLine() {
    assertThat(diff("{password: hunter2, acks=1}\n")).contains("=all}").doesNotContain("hunter2");
  }

  @Test
  void aCommentAboutSecretsHidesOnlyItself() {
    assertThat(diff("# no password here\n  a\n  acks=1\n"))
        .endsWith("   a\n-  acks=1\n+  acks=all\n");
  }

  private static String diff(String before) {
    return new UnifiedDiff(
            new FileChange(
                "app.yml", before, before.replace("acks=1", "acks=all"), StandardCharsets.UTF_8))
        .text();
  }
}
