package dev.eoslint.drills;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Puts a Kafka application through a failure, so that a test can assert what became of its records.
 *
 * <pre>{@code
 * Drill.on(broker)
 *     .group("billing")
 *     .topic("orders")
 *     .application(() -> SpringApplication.run(Billing.class))
 *     .record("alice", "order-1")
 *     .redeliver();
 * assertThat(payments.charges()).containsExactly("order-1");
 * }</pre>
 *
 * <p>A drill returns once its fault has fired and the application has caught up and stopped.
 * Otherwise it throws an {@link InconclusiveDrillError}. It moves the offsets of the group, so
 * drills that run in parallel need groups and topics of their own.
 */
@Api
public final class Drill {
  /** With these, the drill's own clients could touch a broker, group or id that was not named. */
  private static final Set<String> RESERVED =
      Set.of(
          "bootstrap.servers",
          "bootstrap.controllers",
          "group.id",
          "enable.auto.commit",
          "transactional.id");

  private final String servers;
  private final Map<String, Object> settings = new HashMap<>();
  private final List<Input> records = new ArrayList<>();
  private @Nullable String group;
  private @Nullable String topic;
  private @Nullable String outputTopic;
  private @Nullable String prefix;
  private @Nullable Input sentinel;
  private @Nullable Application application;

  private Callable<Boolean> finished = () -> true;
  private Duration timeout = Duration.ofSeconds(60);
  private int outageAttempts = 11;
  private final Set<Caveat> accepted = EnumSet.noneOf(Caveat.class);
  private boolean skipsUnread;
  private boolean remoteAllowed;

  private Drill(String servers) {
    this.servers = servers;
  }

  /** Begins a drill on the broker with these {@code bootstrap.servers}. */
  @Api
  public static Drill on(String bootstrapServers) {
    return new Drill(named(bootstrapServers, "broker"));
  }

  /** Names the application's consumer group. */
  @Api
  @CanIgnoreReturnValue
  public Drill group(String name) {
    group = named(name, "group");
    return this;
  }

  /** Names the topic that the application consumes, which must exist. */
  @Api
  @CanIgnoreReturnValue
  public Drill topic(String name) {
    topic = named(name, "topic");
    return this;
  }

  /** Names an existing topic that the application writes to, for {@link DrillResult#output}. */
  @Api
  @CanIgnoreReturnValue
  public Drill outputTopic(String name) {
    outputTopic = named(name, "output topic");
    return this;
  }

  /** Names how the transactional ids of all instances start. No other id is fenced. */
  @Api
  @CanIgnoreReturnValue
  public Drill transactionalIdPrefix(String start) {
    prefix = named(start, "prefix");
    return this;
  }

  /** Adds a record to send. Key and value are strings, unless a serializer is set. */
  @Api
  @CanIgnoreReturnValue
  public Drill record(@Nullable Object key, @Nullable Object value, Header... headers) {
    records.add(new Input(key, value, List.of(headers)));
    return this;
  }

  /**
   * Sets a harmless record whose commit shows that the application has passed all records before
   * it. It may be sent several times.
   */
  @Api
  @CanIgnoreReturnValue
  public Drill sentinel(@Nullable Object key, @Nullable Object value, Header... headers) {
    sentinel = new Input(key, value, List.of(headers));
    return this;
  }

  /** Says how to start an application that is not running yet. It is stopped after the drill. */
  @Api
  @CanIgnoreReturnValue
  public Drill application(Application starter) {
    application = starter;

    return this;
  }

  /**
   * Says how to stop and start the consumers of a running application, as in a
   * {@code @SpringBootTest}. They run again after the drill. Its objects live on, so state in
   * memory survives each restart; see {@link #acceptMemoryAcrossRestarts}.
   */
  @Api
  @CanIgnoreReturnValue
  public Drill runningApplication(Action stop, Action start) {
    application = new RunningApplication(stop, start);
    return this;
  }

  /**
   * Adds a condition that holds while no work is pending, for work that goes on after the commit.
   */
  @Api
  @CanIgnoreReturnValue
  public Drill finishedWhen(Callable<Boolean> condition) {
    finished = condition;
    return this;
  }

  /** Sets a Kafka key for the drill's own clients, such as {@code value.serializer}. */
  @Api
  @CanIgnoreReturnValue
  public Drill clientSetting(String key, Object value) {
    requireArgument(!RESERVED.contains(key), "The drill sets '" + key + "' itself.");
    settings.put(key, value);
    return this;
  }

  /** Limits each wait. The default is 60 seconds, which outlasts a consumer's default session. */
  @Api
  @CanIgnoreReturnValue
  public Drill timeout(Duration limit) {
    requireArgument(limit.toMillis() > 0, "The timeout must be positive.");
    timeout = limit;
    return this;
  }

  /**
   * Sets how many failed calls for each record end an outage. It must exceed the application's own
   * limit. The default is 11, one more than Spring Kafka makes.
   */
  @Api
  @CanIgnoreReturnValue
  public Drill outageAttempts(int attempts) {
    requireArgument(attempts > 0, "The number of attempts must be positive.");
    outageAttempts = attempts;
    return this;
  }

  /**
   * Lets a drill restart only the consumers of a {@link #runningApplication}, although a duplicate
   * filter in memory then passes. Without this, such a drill fails the test.
   */
  @Api
  @CanIgnoreReturnValue
  public Drill acceptMemoryAcrossRestarts() {
    accepted.add(Caveat.MEMORY_SURVIVES_RESTART);
    return this;
  }

  /**
   * Lets {@link #secondInstance} run on several partitions without a sentinel, although it then
   * misses a producer that is created only for a record of an idle partition.
   */
  @Api
  @CanIgnoreReturnValue
  public Drill acceptIdlePartitions() {
    accepted.add(Caveat.IDLE_PARTITIONS);
    return this;
  }

  /**
   * Moves the group past the records that it has not read, such as those of another test. Without
   * this, they fail the test.
   */
  @Api
  @CanIgnoreReturnValue
  public Drill skipUnreadRecords() {
    skipsUnread = true;
    return this;
  }

  /** Allows a broker that is not on loopback, such as a service container of a CI job. */
  @Api
  @CanIgnoreReturnValue
  public Drill allowRemoteBroker() {
    remoteAllowed = true;
    return this;
  }

  /**
   * Delivers the records twice. That repeats even transactional output, so test that with {@link
   * #fenceBeforeCommit}.
   */
  @Api
  @CanIgnoreReturnValue
  public DrillResult redeliver() {
    return run(new Redelivery());
  }

  /** Sends the records in a transaction that aborts. It needs a {@link #sentinel}. */
  @Api
  @CanIgnoreReturnValue
  public DrillResult abortedInput() {
    require(sentinel != null, "sentinel()");
    return run(new AbortedInput());
  }

  /**
   * Makes the transaction of the last record fail at its commit, and restarts the application. It
   * needs the {@link #transactionalIdPrefix}, the {@link #outputTopic} and the {@link
   * FencingInterceptor}.
   */
  @Api
  @CanIgnoreReturnValue
  public DrillResult fenceBeforeCommit() {
    return fence(/* restarts= */ true);
  }

  /**
   * Fences as {@link #fenceBeforeCommit} does, but leaves the application to itself unless it
   * stops. That shows code that goes on without seeking back. It also needs a {@link #sentinel}.
   */
  @Api
  @CanIgnoreReturnValue
  public DrillResult fenceWithoutRestart() {
    require(sentinel != null, "sentinel()");
    return fence(/* restarts= */ false);
  }

  /**
   * Has a second instance join and take over the last record. It needs the {@link
   * #transactionalIdPrefix} and two records. On several partitions, it also needs a {@link
   * #sentinel}, which gives each instance work on all of them.
   *
   * @throws AssertionError if both instances initialize or use the same transactional id
   */
  @Api
  @CanIgnoreReturnValue
  public DrillResult secondInstance(Application second) {
    // Spring numbers the ids of a prefix, so a used context can be at tx-2 while a new one has
    // tx-0.
    require(
        !(application instanceof RunningApplication),
        "two new instances, so application() instead of runningApplication()");
    require(records.size() > 1, "a record() for each of the two instances");
    return run(new SecondInstance(required(prefix, "transactionalIdPrefix()"), second));
  }

  /**
   * Sends the records while a system that the application calls is broken.
   *
   * @param repair also runs if the drill fails
   * @param failedCalls counts the calls that the broken system has refused, which proves the fault
   */
  @Api
  @CanIgnoreReturnValue
  public DrillResult outage(Action breakIt, Action repair, Callable<? extends Number> failedCalls) {
    return run(new Outage(breakIt, repair, failedCalls, outageAttempts));
  }

  /**
   * Kills a {@link ChildProcess} after half of the records, or sooner if its offsets get ahead of
   * its work, and starts it again.
   *
   * @param processed counts the records whose work can be seen from outside, such as their rows
   */
  @Api
  @CanIgnoreReturnValue
  public DrillResult killMidBatch(Callable<? extends Number> processed) {
    require(application instanceof ChildProcess, "a ChildProcess as its application()");
    require(records.size() > 1, "several records");
    return run(new Kill(processed, Optional.ofNullable(prefix)));
  }

  private DrillResult fence(boolean restarts) {
    return run(
        new Fencing(
            required(prefix, "transactionalIdPrefix()"),
            required(outputTopic, "outputTopic()"),
            restarts));
  }

  private DrillResult run(Fault fault) {
    Plan plan =
        new Plan(
            required(group, "group()"),
            required(topic, "topic()"),
            Optional.ofNullable(outputTopic),
            List.copyOf(records),
            Optional.ofNullable(sentinel),
            finished,
            Set.copyOf(accepted),
            skipsUnread);
    Instance instance =
        new Instance(required(application, "application() or runningApplication()"));
    require(!records.isEmpty(), "a record()");
    if (!remoteAllowed) {
      Loopback.requireServers(servers);
    }
    try (Cluster cluster = new Cluster(servers, settings, new Waiter(timeout))) {
      List<String> advertised = cluster.hosts();
      if (!remoteAllowed) {
        advertised.forEach(Loopback::requireHost);
      }
      Group consumers = new Group(plan.group(), cluster.admin(), cluster.waiter());
      try (AutoCloseable resuming =
              application instanceof RunningApplication running
                  ? running.pause(consumers, plan.topic())
                  : null;
          instance) {
        return new DrillRun(plan, cluster, consumers, instance).perform(fault);
      }
    } catch (NoSuchMethodError missing) {
      throw new InconclusiveDrillError(
          Reason.COULD_NOT_RUN, missing + ". Drills need kafka-clients 3.2 to 4.x.", missing);
    } catch (Exception failure) {
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new InconclusiveDrillError(Reason.COULD_NOT_RUN, failure.toString(), failure);
    }
  }

  private static String named(@Nullable String name, String what) {
    requireArgument(name != null && !name.isBlank(), "The " + what + " must not be empty.");
    return Objects.requireNonNull(name);
  }

  private static void requireArgument(boolean valid, String message) {
    if (!valid) {
      throw new IllegalArgumentException(message);
    }
  }

  private static <T> T required(@Nullable T value, String what) {
    require(value != null, what);
    return Objects.requireNonNull(value);
  }

  private static void require(boolean given, String what) {
    if (!given) {
      throw new IllegalStateException("This drill needs " + what + ".");
    }
  }
}
