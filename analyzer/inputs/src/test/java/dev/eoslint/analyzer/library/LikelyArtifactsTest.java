package dev.eoslint.analyzer.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LikelyArtifactsTest {

  private static final String USER = "com.inn.booking.Listener.on";

  private static LikelyArtifacts of(String... dependencies) {
    return new LikelyArtifacts(List.of(dependencies));
  }

  @Test
  void matchesTheWordsOfPackageAndArtifact() {
    LikelyArtifacts artifacts =
        of(
            "com.inn:inn-audit-starter",
            "com.inn:guest-client",
            "com.inn:guest-model",
            "com.pay:checkout");

    assertThat(artifacts.holding("com.inn.audit.Trail", USER))
        .contains("com.inn:inn-audit-starter");
    assertThat(artifacts.holding("com.inn.guest.GuestClient", USER))
        .contains("com.inn:guest-client");
    assertThat(artifacts.holding("com.pay.Gateway", USER)).contains("com.pay:checkout");
  }

  @Test
  void namesNoneInDoubt() {
    assertThat(
            of("com.inn:guest-reader", "com.inn:guest-writer").holding("com.inn.guest.Book", USER))
        .isEmpty();
    assertThat(of("com.inn:audit").holding("com.inn.booking.GeneratedRoom", USER)).isEmpty();
    assertThat(of("com.inn:audit").holding("com.other.audit.Trail", USER)).isEmpty();
    assertThat(of("io.github.ann:audit").holding("io.github.bob.audit.Trail", USER)).isEmpty();
  }

  @Test
  void prefersWhatSpeaksOfKafkaForASetup() {
    assertThat(
            of("com.inn:inn-kafka", "com.inn:kafka-models", "com.inn:messaging", "com.inn:starter")
                .settingUpKafka(USER))
        .containsExactly("com.inn:inn-kafka");
    assertThat(
            of("com.inn:inn-spring-boot-starter", "com.inn:logging-starter").settingUpKafka(USER))
        .containsExactly("com.inn:inn-spring-boot-starter");
    assertThat(of("org.tools:kafka-starter").settingUpKafka(USER))
        .containsExactly("org.tools:kafka-starter");
  }

  @Test
  void takesNoKnownOrUnrelatedLibraryForASetup() {
    assertThat(
            of(
                    "org.springframework.boot:spring-boot-starter-kafka",
                    "org.tools:kafka-appender",
                    "com.inn:logging-starter")
                .settingUpKafka(USER))
        .isEmpty();
  }
}
