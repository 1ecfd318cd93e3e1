package dev.eoslint.analyzer.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CallNamesTest {
  private final CallNames names = new CallNames();

  private static Step step(String name, Step.Action action) {
    return new Step(Site.startOf("Listener.java"), List.of(), name, false, action);
  }

  private static Step.Send sendTo(String topic) {
    return new Step.Send(topic, Step.Binding.NONE, Step.Completion.FUTURE);
  }

  @Test
  void saysTheKindOfACallOnlyOnce() {
    Step post =
        step(
            "RestClient.post",
            new Step.Access(
                "the POST", Step.Repetition.ADDS, false, "", List.of(), false, null, null));

    assertThat(names.of(post)).isEqualTo("the POST 'RestClient.post'");
    assertThat(names.of(post)).isEqualTo("'RestClient.post'");
  }

  @Test
  void namesASendWithItsTopicIfThatIsKnown() {
    assertThat(names.of(step("Producer.send", sendTo("bills"))))
        .isEqualTo("'Producer.send' to 'bills'");
    assertThat(names.of(step("Producer.send", sendTo("")))).isEqualTo("'Producer.send'");
    assertThat(names.of(step("send", sendTo("bills")))).isEqualTo("the send to 'bills'");
  }

  @Test
  void doesNotQuoteADescription() {
    assertThat(
            names.of(
                step(
                    "the processing of the queued record",
                    new Step.Unseen(true, List.of(), List.of()))))
        .isEqualTo("the processing of the queued record");
  }
}
