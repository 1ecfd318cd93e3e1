package dev.eoslint.analyzer.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class StoredBaselinesTest {

  /** One entry of each form that a release has written. Add to them, and change none. */
  static List<String> entries() {
    return """
    {"file": "src/Relay.java", "rule": "hardcoded-transactional-id", "symbol": "Relay.main", "checksum": "8dce"}
    {"file": "src/Größe <&>.java", "rule": "acks-not-all", "symbol": "a.\\"b\\"\\\\c", "checksum": "0001"}
    {"file": "app.yml", "rule": "acks-not-all", "symbol": "acks", "checksum": "79af", "accepts": {"severity": "info", "strict": "warning"}}
    {"file": "src/Ferry.java", "rule": "external-effect-in-transaction", "symbol": "Ferry.book", "checksum": "19ef", "accepts": {"severity": "warning", "kind": "http", "safeCalls": 2}}
    {"file": "../library/src/Clients.java", "rule": "acks-not-all", "symbol": "Clients.producer", "checksum": "00aa", "accepts": {"severity": "warning"}}
    {"file": "outside:../ops/prod.yml", "rule": "acks-not-all", "symbol": "acks", "checksum": "00ab", "accepts": {"severity": "warning"}}
    {"file": "src/Ferry.java", "rule": "external-effect-in-transaction", "symbol": "Ferry.book", "checksum": "19ef", "accepts": {"severity": "warning", "kind": "sql", "safeCalls": 0, "callers": ["src/A.java#A.on", "src/B.java#B.on"]}}
    {"file": "infra/main.tf", "rule": "not-checked", "symbol": "", "checksum": "99fc", "accepts": {"severity": "error"}}
    {"file": "infra/main.tf", "rule": "not-checked", "symbol": "", "checksum": "99fc", "accepts": {"severity": "error", "checks": "auto-commit isolation-level", "value": "4c1d"}}
    """
        .lines()
        .toList();
  }

  @ParameterizedTest
  @MethodSource("entries")
  void entryOfAnEarlierReleaseIsReadWholeAndWrittenUnchanged(String entry, @TempDir Path root)
      throws Exception {
    String stored = "{\"eoslintBaseline\": 1}\n" + entry + "\n";
    BaselineFile file = new BaselineFile(root, Files.createDirectory(root.resolve("service")));
    Files.writeString(file.path(), stored);

    List<FindingKey> read = List.copyOf(file.read().values());
    Files.delete(file.path());
    file.write(read);

    assertThat(Files.readString(file.path())).isEqualTo(stored);
  }
}
