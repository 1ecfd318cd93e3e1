package dev.eoslint.analyzer.checker.library;

import static dev.eoslint.analyzer.checker.library.FakeHost.FIRST;
import static dev.eoslint.analyzer.checker.library.FakeHost.failing;
import static dev.eoslint.analyzer.checker.library.FakeHost.function;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import org.junit.jupiter.api.Test;

class FuturesTest {
  private final FakeHost host = new FakeHost();

  @Test
  void aWorkStealingPoolKeepsNoOrderWhateverItsSize() {
    assertThat(Threads.isOrdered(host.of("Executors", "newFixedThreadPool", Val.Num.constant(1))))
        .isTrue();
    assertThat(Threads.isOrdered(host.of("Executors", "newWorkStealingPool", Val.Num.constant(1))))
        .isFalse();
  }

  @Test
  void getWrapsFailureAndExceptionallyEndsIt() {
    Val task = host.of("CompletableFuture", "runAsync", failing());
    Val recovered = host.on(task, "exceptionally", function(arguments -> FIRST));
    assertThat(host.on(recovered, "join")).isEqualTo(FIRST);
    assertThat(host.events).containsExactly("handled");
    assertThatThrownBy(() -> host.on(task, "get"))
        .isInstanceOfSatisfying(
            Thrown.class,
            thrown ->
                assertThat(thrown.failure())
                    .isEqualTo(Failure.of("ExecutionException", Failure.of("IOException"))));
  }

  @Test
  void isDoneWaitsFromTheSecondTime() {
    Val task = host.on(Data.named("pool"), "submit", host.logging("ran"));
    assertThat(host.on(task, "isDone")).isEqualTo(Val.FALSE);
    assertThat(host.on(task, "isDone")).isEqualTo(Val.TRUE);
  }

  @Test
  void latchWaitsOnlyForItsCount() {
    Val latch = host.of("CountDownLatch", "<init>", Num.size(1));
    host.of("CompletableFuture", "runAsync", function(arguments -> host.on(latch, "countDown")));
    host.of("CompletableFuture", "runAsync", host.logging("late"));
    assertThat(host.on(latch, "await")).isEqualTo(Val.TRUE);
    assertThat(host.events).isEmpty();
  }
}
