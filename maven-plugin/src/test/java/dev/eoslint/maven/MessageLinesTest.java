package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MessageLinesTest {

  private final ByteArrayOutputStream pipe = new ByteArrayOutputStream();
  private final List<Object> messages = new ArrayList<>();
  private final List<String> text = new ArrayList<>();

  @Test
  void valuesArriveEqual() throws IOException {
    List<Object> values =
        List.of(
            TestBuilds.module("größe", Path.of("a b").toAbsolutePath(), BuildModule.Role.REPORTS),
            Map.of("version", Optional.of(KafkaVersion.of(3, 9)), "none", Optional.empty()),
            true,
            "long".repeat(20_000));
    MessageLines.write(values, pipe);
    MessageLines.write("next", pipe);

    read(pipe.toString(StandardCharsets.US_ASCII));

    assertThat(messages).containsExactly(values, "next");
    assertThat(text).isEmpty();
  }

  @Test
  void textThatOthersPrintMeanwhileIsKeptApart() throws IOException {
    MessageLines.write("message", pipe);

    read("unfinished" + pipe.toString(StandardCharsets.US_ASCII).replace("\n", "\n[gc] Pause\n"));

    assertThat(messages).containsExactly("message");
    assertThat(text).containsExactly("unfinished", "[gc] Pause", "[gc] Pause");
  }

  @Test
  void valueOfAnotherKindIsRejected() {
    assertThatThrownBy(() -> MessageLines.write(Set.of("a"), pipe))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private void read(String lines) throws IOException {
    MessageLines.read(
        new ByteArrayInputStream(lines.getBytes(StandardCharsets.US_ASCII)),
        messages::add,
        text::add);
  }
}
