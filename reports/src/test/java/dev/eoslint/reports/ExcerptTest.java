package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.FreeText;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExcerptTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "props.put(\"ssl.key.password\", \"hunter2\");",
        "String harmlessName = \"hunter2\";",
        "login(\"topic\", \"hunter2\");",
        "login(topic, \"hunter2\");",
        "url(\"jdbc:mysql://app:hunter2@db\");",
        "jaas(\"user=\\\"a\\\" password=\\\"hunter2\\\";\");",
        "jaas(\"\"\"\n\n\n hunter2\"\"\");",
        "/*\n\n\n hunter2 */",
        "quote('\"', \"hunter2\");",
        "props.put(\"group.id\", \"a password=hunter2\");"
      })
  void masksJavaDataOnTheSameAndAdjacentLines(String secret) {
    for (String layout : List.of("@\nsend();", "send();\n@", "@ send();", "send(); @")) {
      assertThat(shown("A.java", layout.replace("@", secret), "send()"))
          .contains("send();")
          .doesNotContain("hunter2");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password: hunter2\nacks: 0\nother: hunter2",
        "key: |\n  hunter2==\nacks: 0",
        "acks: 0 # hunter2",
        "{a: hunter2, acks: 0, b: \"x hunter2\"}",
        "- name: KEY\n  value: hunter2\n- acks: 0",
        "hunter2== acks: 0",
        "run -p hunter2 https://a:hunter2@b acks: 0"
      })
  void showsOnlyTheReportedEntryOfOtherFiles(String content) {
    assertThat(shown("a.yml", content, "acks: 0")).contains("acks: 0").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ssl.pasword=hunter2", "hunter2"})
  void masksTheValueOfTheReportedEntryItself(String site) {
    assertThat(shown("a.properties", "ssl.pasword=hunter2", site)).isEqualTo("ssl.pasword=*******");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "props.put(\"isolation.level\", \"read_uncommitted\");",
        "props.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, \"relay-1\");",
        "@KafkaListener(topics = \"${app.topic}\", groupId = \"billing\")",
        "send(\"orders\");"
      })
  void showsPublicSettingsAndWhatTheFindingQuotes(String line) {
    assertThat(shown("A.java", line, line)).isEqualTo(line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc.update(\"INSERT INTO fares (id, state) VALUES (?, 'PAID')\", id);",
        "jdbc.update(\"UPDATE users SET password = ? \" + \"WHERE id = :id\");",
        "jdbc.update(\"\"\"\n  UPDATE stock\n  SET n = n - 1\"\"\");",
        "http.post().uri(\"/v2/charges/\" + id + \"/refund?reason={reason}\");",
        "http.header(\"Authorization\", token).uri(\"/charges\");",
        "http.uri(\"charges\").header(\"Idempotency-Key\", id);",
        "rest.postForObject(\"https://fares.example.com:8443/charges\", body);",
        "throw new IOException(\"Receipt was rejected: \" + status);",
        "Authorization authorization = http.post(\"/authorizations\");",
        "throw new IllegalStateException(\"The token is no longer valid\");",
        "log.error(\"Token refresh failed for {}\", id);",
        "void renew(String token) { kafka.send(\"confirmed-bookings\", a + \"-\" + b); }"
      })
  void showsTheEvidence(String code) {
    assertThat(shown("A.java", code, code)).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "source.setPassword(\"walrus\");",
        "source.setPassword( // why; not\n \"the walrus sings\");",
        "String getPassword() { return \"the walrus sings\"; }",
        "login(\"ada\", \"the walrus sings\");",
        "connect(url, user, \"walrus\");",
        "String harmless = \"walrus\";",
        "encoder.encode(\"walrus\");",
        "store.load(in, of(\"walrus\".toCharArray()));",
        "env(\"DB_PASS\").orElse(\"walrus\");",
        "header(\"Authorization\", \"Custom walrus\");",
        "add(\"Bearer walrus\");",
        "add(\"ada:walrus\");",
        "new Client(\"sk_live_walrus_4eC39HqLy\");",
        "uri(\"https://ada:walrus@example.com/a\");",
        "uri(\"/charges?code=walrus\");",
        "uri(\"https://hooks.example.com/services/T024BE7LD/walrus\");",
        "url(\"jdbc:sqlserver://db;user=sa;password=walrus\");",
        "body(\"{\\\"password\\\": \\\"the walrus\\\"}\");",
        "body(\"<a> <password>walrus</password>\");",
        "run(\"mysql -u root -pwalrus\");",
        "run(\"CREATE USER ada PASSWORD walrus\");",
        "source.setPassword(\"/walrus\");",
        "run(\"tool --password walrus\");",
        "run(\"CREATE USER ada IDENTIFIED BY 'walrus'\");",
        "run(\"INSERT INTO users (name, password) \" + \"VALUES ('ada', 'walrus')\");",
        "set(\"Module required password='\" + \"the walrus\" + \"';\");",
        "read(\"\"\"\n-----BEGIN PRIVATE KEY-----\nwalrus\n\"\"\");",
        "@Value(\"${word:walrus}\") String password;"
      })
  void masksASecretThatLooksLikeAWord(String code) {
    assertThat(shown("A.java", code, code)).contains("******").doesNotContain("walrus");
  }

  @Test
  void masksOnlyTheCredentialsOfAnAddress() {
    assertThat(shown("A.java", "uri(\"https://ada:pw@example.com/pay?sig=abc&id={id}\");", "uri"))
        .isEqualTo("uri(\"https://******@example.com/pay?sig=***&id={id}\");");
  }

  @Test
  void showsThePropertyThatMavenFiltersIn() {
    String entry = "enable-auto-commit=@kafka.autocommit@";

    assertThat(shown("a.properties", entry, entry)).isEqualTo(entry);
  }

  @Test
  void masksASecretThatHappensToEqualAQuotedValue() {
    assertThat(shown("A.java", "login(\"orders\"); send();", "send()"))
        .isEqualTo("login(\"******\"); send();");
  }

  @Test
  void showsAPlaceholderAndDropsTheComment() {
    String entry = "transaction-id-prefix: ${PREFIX:tx}-";

    assertThat(shown("a.yml", entry + " # hunter2", entry)).isEqualTo(entry);
  }

  @Test
  void showsTheDirectiveOfAReportedComment() {
    assertThat(shown("A.java", "// eoslint:ignore[a-rule] hunter2", "a-rule"))
        .isEqualTo("// eoslint:ignore[a-rule] *******");
  }

  @Test
  void masksAVeryLongToken() {
    assertThat(shown("a.yml", "acks: " + "a${b:".repeat(20_000), "acks"))
        .isEqualTo("acks: " + "*".repeat(100_000));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL = \"read_uncommitted\"",
        "ENABLE_AUTO_COMMIT = \"true\"",
        "LEVEL=${ISOLATION_LEVEL:-READ_UNCOMMITTED}",
        "- name: KAFKA_ENABLE_AUTO_COMMIT\n  value: \"true\""
      })
  void showsMainSettingsInAnyFile(String entry) {
    assertThat(shown("main.tf", entry + "\nvalue: hunter2", entry.substring(0, 1)))
        .containsPattern("(?s)(ISOLATION_LEVEL|AUTO_COMMIT).*(?i:read_uncommitted|true)")
        .doesNotContain("hunter2");
  }

  @Test
  void masksAllElseAroundAMainSetting() {
    String line = "run -Disolation.level=read_uncommitted debug=true password=read_committed";

    assertThat(shown("run.sh", line, "run"))
        .isEqualTo("*** -Disolation.level=read_uncommitted *****=**** ********=**************");
    assertThat(shown("a.tf", "ISOLATION_LEVEL = \"hunter2\"\nvalue = \"hunter2\"", "ISO"))
        .isEqualTo("ISOLATION_LEVEL = \"*******\"");
    assertThat(shown("a.tf", "A = \"x9read_committed k3y9_isolation_level\"", "A"))
        .doesNotContain("read", "isolation");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "String level = \"read_uncommitted\";",
        "env.getOrDefault(\"KAFKA_ISOLATION_LEVEL\", \"read_uncommitted\");",
        "set(props, \"ENABLE_AUTO_COMMIT\", \"true\");"
      })
  void showsMainSettingsInCode(String code) {
    assertThat(shown("A.java", code, code)).isEqualTo(code);
  }

  private static String shown(String path, String content, String site) {
    Finding finding =
        ResultBuilder.finding(
            "a-rule", ResultBuilder.siteOf(path, content, site), "Topic 'orders' loses records.");
    return String.join(
        "\n", Excerpt.of(new SourceText(path, content), FreeText.in(content), finding).lines());
  }
}
