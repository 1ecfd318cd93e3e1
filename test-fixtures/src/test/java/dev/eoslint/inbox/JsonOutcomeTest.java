package dev.eoslint.inbox;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A retry sends what the work has stored as JSON, whichever branch the work has taken. */
final class JsonOutcomeTest {
  private static final String SENDS = "kafka.send(\"answers\", answer.toString());";
  private static final String BRANCHES =
      "if (answer.isPaid()) { SEND } else { kafka.send(\"declined\", answer.getReason()); }";

  private static final String RECORD =
      """
      record Answer(boolean isPaid, String getReason) {
        static Answer of(boolean paid, String reason) { return new Answer(paid, reason); }
      }
      """;
  private static final String BEAN =
      """
      class Answer {
        private boolean paid; private String reason;
        boolean isPaid() { return paid; }
        String getReason() { return reason; }
        static Answer of(boolean paid, String reason) { Answer made = new Answer(); made.paid = paid; made.reason = reason; return made; }
      }
      """;

  enum Json {
    JACKSON_2("com.fasterxml.jackson.databind.ObjectMapper", "writeValueAsString", "readValue"),
    JACKSON_3("tools.jackson.databind.json.JsonMapper", "writeValueAsString", "readValue"),
    GSON("com.google.gson.Gson", "toJson", "fromJson");

    private final String listener;

    Json(String type, String write, String read) {
      listener =
          """
          void bill(Order order) throws Exception {
            String outcome = inbox.once(ID, () -> json.%s(till.charge(order)));
            Answer answer = json.%s(outcome, Answer.class);
            USE
          }
          @Autowired Till till; @Autowired %s json;
          """
              .formatted(write, read, type);
    }
  }

  @TempDir private Path root;

  static Stream<Arguments> services() {
    return Stream.of(Inbox.BY_RECORD, Inbox.RELEASED)
        .flatMap(inbox ->
            Stream.of(1, 2, 5, 12)
                .flatMap(refusals ->
                    Stream.of(
                        Arguments.of(inbox, refusals, Json.JACKSON_2, RECORD, true, SENDS),
                        Arguments.of(inbox, refusals, Json.JACKSON_3, BEAN, false, SENDS),
                        Arguments.of(inbox, refusals, Json.GSON, RECORD, false, BRANCHES),
                        Arguments.of(inbox, refusals, Json.JACKSON_2, BEAN, true, BRANCHES))));
  }

  @ParameterizedTest
  @MethodSource("services")
  void passesAnyNumberOfRefusals(
      Inbox inbox, int refusals, Json json, String answer, boolean transactional, String use)
      throws Exception {
    Billing service =
        inbox.addTo(
            new Billing(root, true),
            json.listener.replace("USE", use),
            answer + till(refusals, transactional));

    assertThat(service.failing()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Inbox.class)
  void failsASendThatAlsoDependsOnTheDatabase(Inbox inbox) throws Exception {
    String listener =
        Json.JACKSON_2
            .listener
            .replace(
                "String outcome",
                "long before = accounts.findById(order.customer()).orElseThrow().credit; String outcome")
            .replace("USE", "if (before >= order.price()) { " + SENDS + " }");

    assertThat(inbox.addTo(new Billing(root, true), listener, RECORD + till(2, false)).failing())
        .isNotEmpty();
  }

  private static String till(int refusals, boolean transactional) {
    return """
    @Service class Till { FIELDS
      %s public Answer charge(Order order) {
        Account account = accounts.findById(order.customer()).orElseThrow();
        %s
        account.setCredit(account.getCredit() - order.price());
        accounts.save(account);
        return Answer.of(true, null);
      }
    }
    @Configuration class Managers {
      @Bean @Primary org.springframework.orm.jpa.JpaTransactionManager transactionManager(EntityManagerFactory all) { return new org.springframework.orm.jpa.JpaTransactionManager(all); }
    }
    """
        .formatted(
            transactional ? "@Transactional" : "",
            IntStream.rangeClosed(1, refusals)
                .mapToObj(
                    "if (account.getCredit() < order.price() * %1$d) { return Answer.of(false, \"reason %1$d\"); }"
                        ::formatted)
                .collect(joining("\n")));
  }
}
