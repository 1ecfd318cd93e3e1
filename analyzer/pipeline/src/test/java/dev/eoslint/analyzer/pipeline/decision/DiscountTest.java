package dev.eoslint.analyzer.pipeline.decision;

import static dev.eoslint.analyzer.pipeline.Sample.caught;
import static dev.eoslint.analyzer.pipeline.Sample.listener;
import static dev.eoslint.analyzer.pipeline.Sample.loop;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Stake;
import dev.eoslint.analyzer.pipeline.Sample;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One example for each reason for a lower severity. A new reason does not compile without one. */
final class DiscountTest {

  private static final String STORE = "store(order);";
  private static final String SEND = "out.send(new ProducerRecord<>(\"out\", order)); // here\n";
  private static final String COMMIT = "consumer.commitSync(); // here\n";

  /** A loss that is discounted, and the edit after which it counts in full. */
  private record Example(Sample discounted, String code, String replacement) {}

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void lowersItsExample(Discount discount) {
    assertThat(exampleOf(discount).discounted().harms(folder))
        .isNotEmpty()
        .allSatisfy(harm -> {
          assertThat(harm.stake()).isEqualTo(discount.stake());
          discount
              .conditionFor("PriceCalculator.calculate")
              .ifPresent(condition -> assertThat(harm.assumption()).contains(condition));
        });
  }

  @ParameterizedTest
  @EnumSource
  void endsWithItsReason(Discount discount) {
    Example example = exampleOf(discount);
    Sample edited = example.discounted().replacing(example.code(), example.replacement());
    assertThat(edited.harms(folder)).extracting(ProvenHarm::stake).contains(Stake.WORK);
  }

  private static Example exampleOf(Discount discount) {
    return switch (discount) {
      case ONLY_LOGGED ->
          new Example(loop(COMMIT + "System.out.println(order);"), "System.out.println", "store");
      case COMPUTATION ->
          new Example(
              loop(caught("var price = prices.calculate(order);", ""))
                  .with("PriceCalculator prices;"),
              "var price = prices.calculate",
              "store");
      case LOCAL_FAILURE ->
          new Example(
              listener("String text = open(order); if (text != null) store(text);")
                  .with(
                      "PriceCalculator prices; String open(String order) {"
                          + caught("return prices.decrypt(order);", "return null;")
                          + "}"),
              "prices.decrypt(order)",
              "rest.getForObject(\"http://shop\", String.class, order)");
      case NOT_EVIDENT ->
          new Example(
              loop(caught(STORE, "if (gateway.isStrict()) throw e;")),
              "if (gateway.isStrict()) throw e;",
              "");
      case AFTER_THE_WORK ->
          new Example(
              loop(
                  STORE
                      + "\nconsumer.commitSync(Map.of(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1))); // here\n gateway.submit(order);"),
              STORE,
              "");
      case RETRIED ->
          new Example(
              loop("for (int i = 0; i < 3; i++) {" + caught(STORE + " break;", "") + "}"),
              "for (int i = 0; i < 3; i++) {try { store(order); break;",
              "{try { store(order);");
      case BEARABLE_DEFAULT ->
          new Example(
              listener(STORE)
                  .replacing("orders", "orders.DLT")
                  .with(
                      """
                      @Bean
                      ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() { // here
                        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>(); // here
                        factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(Map.of()));
                        return factory;
                      }
                      """),
              ".DLT",
              "");
      case NOT_RELIED_ON ->
          new Example(
              new Sample("public void announce(String order) { var out = producer;\n" + SEND + "}"),
              "var out",
              STORE + "var out");
      case SIDE_WORK ->
          new Example(
              loop(STORE + caught("updateMetrics(order);", ""))
                  .with("void updateMetrics(String order) { rest.put(\"http://shop\", order); }"),
              "Metrics",
              "Stock");
      case NO_ACKS ->
          new Example(
              loop(SEND)
                  .with(
                      "Producer<String, String> out = new KafkaProducer<>(Map.of(\"acks\", \"0\"));"),
              "\"0\"",
              "\"all\"");
    };
  }
}
