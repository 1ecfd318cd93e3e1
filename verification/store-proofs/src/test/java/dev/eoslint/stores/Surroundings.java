package dev.eoslint.stores;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The choices that make one service whose listener repeats a write in a retry. Its name lists them
 * all.
 *
 * @param checked whether code between the two writes throws a checked exception
 * @param laterWrite whether the listener gets one more write after its repair
 */
record Surroundings(
    String boot,
    Server server,
    Client client,
    Managers managers,
    Visibility visibility,
    Transaction transaction,
    boolean checked,
    Decision decision,
    Input input,
    Local local,
    Second second,
    SchemaTool schemaTool,
    Reader reader,
    Ids ids,
    boolean laterWrite,
    Twist twist) {

  /** What writes to the database. Each has an entry in {@code clients.yml}. */
  enum Client {
    DATA_JPA,
    ENTITY_MANAGER,
    JDBC_TEMPLATE,
    JDBC_CLIENT,
    JOOQ,
    MYBATIS,
    DATA_JDBC;

    boolean isJpa() {
      return this == DATA_JPA || this == ENTITY_MANAGER;
    }

    /** Returns whether its usual debit is one statement, which loses no concurrent update. */
    boolean debitsAtomically() {
      return !isJpa() && this != DATA_JDBC;
    }

    boolean injectsManager() {
      return this == DATA_JPA || this == DATA_JDBC || this == JOOQ;
    }
  }

  /** The transaction managers that the service declares. */
  enum Managers {
    NO_MANAGER,
    DATABASE,
    PRIMARY_DATABASE,
    KAFKA,
    KAFKA_AS_TRANSACTION_MANAGER,
    BOTH,
    BOTH_WITH_PRIMARY;

    boolean hasDatabase() {
      return this == DATABASE || this == BOTH || hasPrimary();
    }

    boolean hasPrimary() {
      return this == PRIMARY_DATABASE || this == BOTH_WITH_PRIMARY;
    }

    boolean hasKafka() {
      return this != NO_MANAGER && this != DATABASE && this != PRIMARY_DATABASE;
    }
  }

  /** The modifier of the listener method. */
  enum Visibility {
    PUBLIC,
    PACKAGE,
    PRIVATE
  }

  /** Where the writes run, and under which {@code @Transactional} or template. */
  enum Transaction {
    UNANNOTATED,
    SPRING,
    SPRING_WITH_NAME,
    JTA,
    TEMPLATE,
    PLAIN_SERVICE,
    SERVICE,
    SERVICE_WITH_NAME,
    SERVICE_TEMPLATE,
    REQUIRES_NEW,
    OTHER_THREAD;

    boolean isOnListener() {
      return this == SPRING || this == SPRING_WITH_NAME || this == JTA;
    }

    boolean namesManager() {
      return this == SPRING_WITH_NAME || this == SERVICE_WITH_NAME;
    }

    boolean hasService() {
      return this != UNANNOTATED && this != TEMPLATE && !isOnListener();
    }

    boolean hasTemplate() {
      return this == TEMPLATE || this == SERVICE_TEMPLATE;
    }

    boolean isAnnotated() {
      return isOnListener() || namesManager() || this == SERVICE || this == REQUIRES_NEW;
    }
  }

  /** How a lack of credit changes what is sent. */
  enum Decision {
    ALWAYS_PAID,
    BRANCH,
    REJECTION
  }

  /** The listener's parameter. */
  enum Input {
    PAYLOAD("Order order"),
    PAYLOAD_WITHOUT_EVENT_ID("Order order"),
    RECORD("ConsumerRecord<String, Order> record"),
    RECORD_WITHOUT_EVENT_ID("ConsumerRecord<String, Order> record"),
    PAYLOADS("List<Order> orders"),
    RECORDS("List<ConsumerRecord<String, Order>> records"),
    RECORDS_WITHOUT_EVENT_ID("List<ConsumerRecord<String, Order>> records");

    final String parameter;

    Input(String parameter) {
      this.parameter = parameter;
    }

    boolean isBatch() {
      return parameter.startsWith("List");
    }

    boolean hasRecord() {
      return parameter.contains("ConsumerRecord");
    }

    boolean hasEventId() {
      return !name().endsWith("WITHOUT_EVENT_ID");
    }
  }

  /** A variable of the listener whose name printed code might take. */
  enum Local {
    NO_LOCAL,
    ID,
    OUTCOME
  }

  /** What the service has two of. The writes go to the database that is not primary. */
  enum Second {
    NO_SECOND,
    SECOND_DATABASE,
    SECOND_TEMPLATE
  }

  /** What creates the tables. */
  enum SchemaTool {
    SCHEMA_SQL,
    FLYWAY,
    LIQUIBASE_YAML,
    LIQUIBASE_XML,
    HIBERNATE
  }

  /** Which findings the user acts on. */
  enum Reader {
    FOLLOWS_GATE,
    FOLLOWS_INFOS
  }

  /** What the records have as their {@code eventId}. */
  enum Ids {
    UNIQUE_IDS,
    SHARED_IDS,
    NULL_IDS
  }

  /** Returns different services. */
  static List<Surroundings> random(long seed, int count) {
    Random random = new Random(seed);
    List<Twist> twists = new ArrayList<>();
    while (twists.size() < count) {
      twists.addAll(Twist.deck(random));
    }
    Set<Surroundings> all = new LinkedHashSet<>();
    while (all.size() < count) {
      // These are drawn once, since the others' limits would make some of their values rare.
      Twist twist = twists.get(all.size());
      String boot = Combination.BOOT_VERSIONS.get(all.size() % 2);
      Client client = any(random, Client.values());
      boolean laterWrite = twist == Twist.NO_TWIST && random.nextInt(8) == 0;
      if (twist.suits(client) && (client != Client.JDBC_CLIENT || !boot.startsWith("2."))) {
        Stream.generate(() -> draw(random, boot, client, laterWrite, twist))
            .filter(each -> twist.suits(each) && each.canWork())
            .findFirst()
            .ifPresent(all::add);
      }
    }
    return List.copyOf(all);
  }

  private static Surroundings draw(
      RandomGenerator random, String boot, Client client, boolean laterWrite, Twist twist) {
    Input input = any(random, Input.values());
    return new Surroundings(
        boot,
        random.nextBoolean() ? Server.POSTGRESQL : Server.MYSQL,
        client,
        any(random, Managers.values()),
        any(random, Visibility.values()),
        any(random, Transaction.values()),
        random.nextBoolean(),
        any(random, Decision.values()),
        input,
        any(random, Local.values()),
        random.nextBoolean() ? Second.NO_SECOND : any(random, Second.values()),
        any(random, SchemaTool.values()),
        any(random, Reader.values()),
        input.hasEventId() && random.nextInt(4) == 0 ? any(random, Ids.values()) : Ids.UNIQUE_IDS,
        laterWrite,
        twist);
  }

  private static <T> T any(RandomGenerator random, T[] choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Returns whether it works without a failure, given the right transaction managers. */
  private boolean canWork() {
    if (transaction.isOnListener() && visibility == Visibility.PRIVATE && !isOldBoot()) {
      // The method would run on the proxy, whose fields are null.
      return false;
    }
    if (transaction.namesManager() && !managers.hasDatabase()) {
      return false;
    }
    if (transaction.hasTemplate() && (checked || !managers.hasPrimary() || hasSecondDatabase())) {
      // A callback throws no checked exception, and Boot's template takes the primary manager.
      return false;
    }
    if (schemaTool == SchemaTool.HIBERNATE && (!client.isJpa() || hasSecondDatabase())) {
      return false;
    }
    if (client == Client.ENTITY_MANAGER) {
      return isTransactional()
          && (!laterWrite || transaction.isOnListener())
          && (!hasSecondDatabase() || transaction.namesManager());
    }
    // Repositories on a second database name their manager.
    return !hasSecondDatabase()
        || managers.hasDatabase()
        || (client != Client.DATA_JPA && client != Client.DATA_JDBC);
  }

  /** Returns whether Spring opens a transaction around the debit and the payment. */
  boolean isTransactional() {
    return switch (transaction) {
      case UNANNOTATED, PLAIN_SERVICE, OTHER_THREAD -> false;
      case TEMPLATE, SERVICE, SERVICE_WITH_NAME, SERVICE_TEMPLATE, REQUIRES_NEW -> true;
      case SPRING, SPRING_WITH_NAME, JTA -> visibility == Visibility.PUBLIC || !isOldBoot();
    };
  }

  /** Returns whether a missing or ambiguous manager can keep it from working before its repair. */
  boolean mayLackManager() {
    return !managers.hasPrimary() && (isTransactional() || client.injectsManager());
  }

  /** Returns whether several consumers can work on one account without losing an update. */
  boolean sharesAccounts() {
    return client.debitsAtomically() || twist.isolates();
  }

  boolean isOldBoot() {
    return boot.startsWith("2.");
  }

  boolean hasSecondDatabase() {
    return second == Second.SECOND_DATABASE;
  }

  @Override
  public String toString() {
    return Stream.of(
            boot,
            server,
            client,
            managers,
            visibility,
            transaction,
            checked ? "checked" : "unchecked",
            decision,
            input,
            local,
            second,
            schemaTool,
            reader,
            ids,
            laterWrite ? "later-write" : "no-later-write",
            twist)
        .map(choice -> choice.toString().toLowerCase(Locale.ROOT).replace('_', '-'))
        .collect(Collectors.joining("/"));
  }
}
