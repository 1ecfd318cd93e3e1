package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Confirms on the real store what each idiom says of its retry. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SecondRunTest {

  private final Servers servers = new Servers();

  @AfterAll
  void stopServers() throws Exception {
    servers.stop();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.eoslint.stores.Idiom#selected")
  void theRetryDoesWhatTheIdiomSays(Idiom idiom, @TempDir Path folder) throws Exception {
    RunningServer server = servers.running(idiom.parts().server());
    Contents store = server.contents();
    store.clear();
    try (Service service = new Service(idiom.write(folder))) {
      service.start(idiom.text("starter"), server.port());
      idiom.text("given").lines().forEach(store::execute);
      List<String> before = store.read();

      Service.Attempt first = service.deliver(/* mayCommit= */ false);
      List<String> once = store.read();
      if (!idiom.text("pause").isEmpty()) {
        Thread.sleep(Duration.parse(idiom.text("pause")));
      }
      Service.Attempt second = service.deliver(/* mayCommit= */ true);
      List<String> twice = store.read();

      Optional<Throwable> failure = first.failure().or(second::failure);
      assertThat(failure.map(thrown -> thrown.getClass().getSimpleName()).orElse(""))
          .as("%s throws %s", idiom, failure)
          .isEqualTo(idiom.text("throws"));
      assertThat(observed(first, second, once.equals(twice)))
          .as("%s leaves %s, and then %s", idiom, once, twice)
          .isEqualTo(idiom.retry());
      if (first.failure().isEmpty()) {
        assertThat(once).as("what %s writes at first", idiom).isNotEqualTo(before);
        assertThat(first.sent()).as("what %s sends at first", idiom).isNotEmpty();
      }
    }
  }

  private static Retry observed(Service.Attempt first, Service.Attempt second, boolean sameState) {
    if (first.failure().isPresent()) {
      return Retry.NEVER_WORKS;
    } else if (!sameState) {
      return Retry.REPEATS;
    } else if (second.failure().isPresent()) {
      return Retry.FAILS;
    }
    return second.sent().equals(first.sent()) ? Retry.HARMLESS : Retry.LOSES_SEND;
  }
}
