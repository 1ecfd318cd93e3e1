package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The records that Micronaut sends for a listener with {@code @SendTo}.
 *
 * <p>Source: {@code ConsumerState.sendToDestination}. It waits for no plain send, only logs a
 * failed one, and begins one transaction for each result.
 */
final class Replies {

  private static final Set<String> SEVERAL =
      Set.of(
          "List", "Collection", "Iterable", "Set", "Flux", "Flowable", "Observable", "Publisher");

  private final Producers producers;
  private final ClientSettings settings;
  private final FactCollector facts;
  private final boolean modelled;

  /** Listeners with the same producerClientId share one transactional producer. */
  private final Map<Optional<String>, Shared> transactional = new HashMap<>();

  private record Shared(ClientFact producer, Listener first) {}

  Replies(Producers producers, ClientSettings settings, ModuleContext module) {
    this.producers = producers;
    this.settings = settings;
    this.facts = module.facts();
    this.modelled = !MicronautVersion.isNewerThanModel(module);
  }

  /** Adds the transaction of a listener with the offset strategy {@code SEND_TO_TRANSACTION}. */
  ScopeFact inTransaction(Listener listener, ClientFact consumer, FlowFact flow, Execution at) {
    Members sendTo = listener.sendTo().orElseThrow();
    Site strategy = listener.siteOf("offsetStrategy");
    ClientFact producer = transactionalProducer(listener, at);
    ScopeFact transaction =
        new ScopeFact(
            listener.entry(),
            TransactionScope.Kind.LISTENER_CONTAINER,
            List.of(),
            Optional.of(producer));
    transaction.markOpeningLast();
    for (Action.Send send : sends(sendTo, at)) {
      transaction.add(send);
      flow.writes(
          send.site(),
          send.topic(),
          Optional.of(producer),
          Claim.Confirmation.IN_TRANSACTION,
          "@SendTo sends the result in the transaction that commits the offset.");
    }
    facts.addScope(transaction);
    if (!modelled) {
      leaveOpen(sendTo, flow);
      return transaction;
    }
    transaction.add(
        new Action.OffsetCommit(strategy, Action.Means.TRANSACTION_WITH_GROUP_ID, List.of()));
    flow.note(
        Grounds.broken(
            Grounds.Harm.LOSS,
            sendTo.site(),
            "Micronaut neither retries an aborted transaction nor seeks back, so the next one commits past its record."));
    flow.note(
        Grounds.broken(
            Grounds.Harm.DUPLICATE,
            strategy,
            "Micronaut commits offsets with the group id alone, so a consumer that has lost its partitions is not fenced."));
    if (ListenerConsumers.pollsOneRecord(consumer).equals(Optional.of(false))
        && sendsSeveralPerPoll(listener, at)) {
      facts.see(
          new AheadOffsets(
              AheadOffsets.Kind.WHOLE_POLL_FOR_EACH_RECORD,
              strategy,
              sendTo.site(),
              List.of(),
              Explanation.ofFix(
                  "Add properties = @Property(name = \"max.poll.records\", value = \"1\") to @KafkaListener.")));
    }
    return transaction;
  }

  private void leaveOpen(Members sendTo, FlowFact flow) {
    CoverageGap gap = MicronautVersion.gap(sendTo.site());
    facts.addGap(gap);
    flow.note(Grounds.repeating(gap, gap.reason()));
  }

  private static boolean sendsSeveralPerPoll(Listener listener, Execution at) {
    JavaType result = listener.method().returnType();
    return !listener.annotation().isTrue("batch", at)
        || result.arrayDepth() > 0
        || SEVERAL.contains(result.simpleName());
  }

  private ClientFact transactionalProducer(Listener listener, Execution at) {
    Optional<Members.Text> clientId = listener.annotation().text(at, "producerClientId");
    ClientRequest request =
        ClientRequest.of(ClientRole.PRODUCER, clientId)
            .withDefault(
                Producers.TRANSACTIONAL_ID,
                "producerTransactionalId",
                listener.annotation().text(at, "producerTransactionalId"));
    Supplier<Shared> own =
        () ->
            new Shared(
                producers.add(request, listener.annotation().site(), listener.bean()), listener);
    boolean unclear =
        Producers.isConditional(listener.bean())
            || clientId.filter(id -> id.written().isEmpty()).isPresent();
    Shared shared =
        unclear
            ? own.get()
            : transactional.computeIfAbsent(
                clientId.flatMap(Members.Text::written), any -> own.get());
    if (!modelled) {
      return shared.producer();
    }
    listener
        .severalThreads(settings.environment(), at)
        .ifPresent(threads ->
            addConcurrent(
                threads,
                threads,
                shared,
                "Set threads to 1, and scale with instances that each have their own producerTransactionalId."));
    if (!shared.first().equals(listener)) {
      addConcurrent(
          listener.entry(),
          shared.first().entry(),
          shared,
          "Give each listener method its own producerClientId and producerTransactionalId.");
    }
    return shared.producer();
  }

  private void addConcurrent(Site site, Site other, Shared shared, String fix) {
    facts.see(
        new ConcurrentTransaction(
            site,
            ConcurrentTransaction.Threads.LISTENERS,
            other,
            Optional.of(shared.producer().creation()),
            List.of(),
            Explanation.ofFix(fix)));
  }

  /** Adds the sends of a listener with any other offset strategy. */
  void withoutTransaction(Listener listener, Members sendTo, FlowFact flow, Execution at) {
    Members.Text clientId =
        listener
            .annotation()
            .text(at, "producerClientId")
            .orElseGet(() -> listener.group(settings.environment(), at));
    ClientFact producer =
        producers.add(ClientRequest.of(ClientRole.PRODUCER, Optional.of(clientId)), sendTo.site());
    // Listeners with the same client id and types share it.
    producer.setCopies(new Copies.Unclear());
    listener.annotation().text(at, "producerTransactionalId").ifPresent(id -> ignore(id, producer));
    for (Action.Send send : sends(sendTo, at)) {
      facts.addPlainSend(send);
      if (!modelled) {
        leaveOpen(sendTo, flow);
        flow.writes(send.site(), send.topic(), Optional.of(producer), Optional.empty());
        continue;
      }
      flow.writes(
          send.site(),
          send.topic(),
          Optional.of(producer),
          Claim.Confirmation.IGNORED,
          "Micronaut does not wait for the send of @SendTo before it commits the offset.");
      if (!listener.offsetStrategy().equals(Listener.AUTO)) {
        facts.addHazard(
            EvidentHarms.unconfirmed(
                send.site(),
                send.topic(),
                listener.entry(),
                false,
                List.of(),
                Explanation.ofFix(
                    "Replace @SendTo with a call of a @KafkaClient method that returns void, which waits for the broker.")));
      }
    }
  }

  private void ignore(Members.Text id, ClientFact producer) {
    IgnoredSetting ignored =
        new IgnoredSetting(
            new Setting(
                Producers.TRANSACTIONAL_ID,
                id.in(settings.environment()),
                id.site(),
                "@KafkaListener(producerTransactionalId)",
                false),
            "Micronaut uses it only with the offset strategy SEND_TO_TRANSACTION.",
            true,
            Optional.of(
                "Set offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION and max.poll.records=1."));
    producer.configure(
        producer.configs().stream().map(config -> config.withIgnored(List.of(ignored))).toList());
  }

  private List<Action.Send> sends(Members sendTo, Execution at) {
    return sendTo
        .elements("value")
        .map(topic ->
            new Action.Send(
                topic.site(),
                Members.Text.of(topic, at).in(settings.environment()),
                false,
                List.of()))
        .toList();
  }
}
