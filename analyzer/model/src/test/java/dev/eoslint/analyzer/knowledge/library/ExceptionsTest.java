package dev.eoslint.analyzer.knowledge.library;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ExceptionsTest {
  @Test
  void theCheckerKnowsCheckedExceptionsAndThoseOfKafka() {
    assertThat(Exceptions.lineage("FileNotFoundException"))
        .containsExactly("FileNotFoundException", "IOException", "Exception", "Throwable");
    assertThat(Exceptions.lineage("RecordTooLargeException")).contains(Exceptions.KAFKA);
  }

  @Test
  void theInterpreterGetsQualifiedSuperClasses() {
    assertThat(Exceptions.superClassOf("java.net.ConnectException"))
        .contains("java.net.SocketException");
    assertThat(Exceptions.superClassOf("java.lang.Error")).contains("java.lang.Throwable");
    assertThat(Exceptions.superClassOf("DuplicateKeyException")).isEmpty();
  }

  @Test
  void theTimeoutOfAFutureIsNotThatOfKafka() {
    assertThat(Exceptions.lineage(Exceptions.nameOf("java.util.concurrent.TimeoutException")))
        .doesNotContain(Exceptions.UNCHECKED);
    assertThat(
            Exceptions.lineage(
                Exceptions.nameOf("org.apache.kafka.common.errors.TimeoutException")))
        .contains("RetriableException");
  }
}
