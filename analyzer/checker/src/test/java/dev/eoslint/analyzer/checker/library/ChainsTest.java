package dev.eoslint.analyzer.checker.library;

import static dev.eoslint.analyzer.checker.library.FakeHost.FIRST;
import static dev.eoslint.analyzer.checker.library.FakeHost.SECOND;
import static dev.eoslint.analyzer.checker.library.FakeHost.failing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import org.junit.jupiter.api.Test;

class ChainsTest {
  private final FakeHost host = new FakeHost();

  @Test
  void recoveryDoesNotSeeFailureFurtherDown() {
    Val chain =
        host.on(host.on(host.of("Mono", "just", FIRST), "onErrorReturn", SECOND), "map", failing());
    assertThatThrownBy(() -> host.on(chain, "block")).isInstanceOf(Thrown.class);
    assertThat(host.events).isEmpty();
  }

  @Test
  void retryIsBounded() {
    Val attempt =
        host.on(host.of("Mono", "fromCallable", failing()), "doOnError", host.logging("failed"));
    assertThat(
            host.on(
                host.on(host.on(attempt, "retry", Num.constant(1)), "onErrorReturn", FIRST),
                "block"))
        .isEqualTo(FIRST);
    assertThat(host.events).containsExactly("failed", "failed", "handled");
  }

  @Test
  void mutinySubscriptionRunsLateWithItsConsumers() {
    Val uni =
        host.on(
            host.on(host.on(host.of("Uni", "createFrom"), "item", FIRST), "onItem"),
            "transform",
            failing());
    host.on(host.on(uni, "subscribe"), "with", host.logging("item"), host.logging("failure"));
    assertThat(host.events).isEmpty();
    host.awaitTasks();
    assertThat(host.events).containsExactly("failure", "handled");
  }

  @Test
  void theFunctionOfDoOnEachRuns() {
    host.on(host.on(host.of("Mono", "just", FIRST), "doOnEach", host.logging("seen")), "block");
    assertThat(host.events).containsExactly("seen");
  }

  @Test
  void doFinallyShowsUnknownDataToBeAChain() {
    host.on(host.on(Data.named("answer"), "doFinally", host.logging("ended")), "block");
    assertThat(host.events).containsExactly("ended");
  }

  @Test
  void convertingAUniToAFutureSubscribes() {
    Val uni = host.on(host.of("Uni", "createFrom"), "item", FIRST);
    Val future = host.on(host.on(uni, "convert"), "toCompletableFuture");
    assertThat(host.on(future, "join")).isEqualTo(FIRST);
  }

  @Test
  void queryThatFindsNothingIsEmpty() {
    Val query = host.of("Mono", "just", Data.named("row").with(Data.ANSWER | Data.NO));
    assertThat(host.on(host.on(query, "defaultIfEmpty", FIRST), "block")).isEqualTo(FIRST);
  }
}
