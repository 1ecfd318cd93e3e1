package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.Serializable;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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
  void aValueOfAnotherKindIsRejected() throws IOException {
    MessageLines.write(URI.create("file:/a"), pipe);

    assertThatThrownBy(() -> read(pipe.toString(StandardCharsets.US_ASCII)))
        .isInstanceOf(InvalidClassException.class);
  }

  /** A record that is not serializable would fail only in the builds that send it. */
  @Test
  void everyPartOfAMessageCanBeSent() {
    Stream<Class<?>> messages =
        Stream.concat(
            Stream.of(Messages.class.getDeclaredClasses()),
            Stream.of(GoalOutput.class, RemoteFailure.class));

    assertThat(messages.flatMap(MessageLinesTest::typesIn))
        .contains(KafkaVersion.class, ModuleOptions.class)
        .filteredOn(type -> !type.isPrimitive() && !Serializable.class.isAssignableFrom(type))
        .containsOnly(Optional.class, Path.class, List.class, Map.class);
  }

  private static Stream<Class<?>> typesIn(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Stream.concat(
              Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
          .flatMap(MessageLinesTest::typesIn);
    }
    Class<?> plain = (Class<?>) type;
    Stream<Type> parts = Stream.empty();
    if (plain.isRecord()) {
      parts = Stream.of(plain.getRecordComponents()).map(RecordComponent::getGenericType);
    } else if (plain.isSealed()) {
      parts = Stream.of(plain.getPermittedSubclasses());
    }
    return Stream.concat(Stream.of(plain), parts.flatMap(MessageLinesTest::typesIn));
  }

  private void read(String lines) throws IOException {
    MessageLines.read(
        new ByteArrayInputStream(lines.getBytes(StandardCharsets.US_ASCII)),
        messages::add,
        text::add);
  }
}
