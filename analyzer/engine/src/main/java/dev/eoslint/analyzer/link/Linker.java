package dev.eoslint.analyzer.link;

import dev.eoslint.analyzer.infra.broker.BrokerSide;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.model.AbandonedProducer;
import dev.eoslint.analyzer.model.AbandonedTransaction;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.CallUse;
import dev.eoslint.analyzer.model.CallbackCall;
import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.ConstantId;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.ConsumerCommit;
import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.ConsumerProtocol;
import dev.eoslint.analyzer.model.CreatedTopic;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.DroppingHandler;
import dev.eoslint.analyzer.model.EntityChange;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.ExternalTopic;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.GroupCall;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.model.NeededProperty;
import dev.eoslint.analyzer.model.OffsetRead;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.PlainConsuming;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.RedundantWait;
import dev.eoslint.analyzer.model.RepeatedSend;
import dev.eoslint.analyzer.model.ReplyContainer;
import dev.eoslint.analyzer.model.Resend;
import dev.eoslint.analyzer.model.SenderCall;
import dev.eoslint.analyzer.model.SenderEffect;
import dev.eoslint.analyzer.model.Sending;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.ShareConsumer;
import dev.eoslint.analyzer.model.ShareUse;
import dev.eoslint.analyzer.model.ShortLivedProducer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SpanningTransaction;
import dev.eoslint.analyzer.model.StreamsApplication;
import dev.eoslint.analyzer.model.StreamsUse;
import dev.eoslint.analyzer.model.SwallowedFencing;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.model.TopicSource;
import dev.eoslint.analyzer.model.TopologyOutput;
import dev.eoslint.analyzer.model.TopologyStep;
import dev.eoslint.analyzer.model.TransactionProtocol;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionWork;
import dev.eoslint.analyzer.model.TransactionalOffsets;
import dev.eoslint.analyzer.model.UncheckedSend;
import dev.eoslint.analyzer.model.UnobservedSend;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.model.UnreadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Joins the models of all units and the infrastructure into the one model that rules judge. */
public final class Linker {
  private Linker() {}

  /** Links {@code units}. A fact that several of them found in a shared library is kept once. */
  public static KafkaApplication link(
      List<KafkaApplication> units,
      ConfigKeys keys,
      KafkaVersions versions,
      List<Deployment> deployments,
      BrokerSide brokers,
      List<Setting> brokerSettings,
      List<ExternalTopic> externalTopics) {
    Parts<KafkaApplication> parts = new Parts<>(units);
    return new KafkaApplication(
        keys,
        versions,
        parts.merge(KafkaApplication::producers, Producer::creation),
        parts.merge(KafkaApplication::consumers, Consumer::creation),
        parts.merge(KafkaApplication::transactions, TransactionScope::begin),
        parts.merge(KafkaApplication::pipelines, Pipeline::entry),
        protocol(parts.map(KafkaApplication::protocol)),
        consuming(parts.map(KafkaApplication::consuming)),
        plainConsuming(parts.map(KafkaApplication::plainConsuming)),
        parts.merge(KafkaApplication::resends, Resend::again),
        sending(parts.map(KafkaApplication::sending)),
        parts.merge(KafkaApplication::plainSends, Action.Send::site),
        streams(parts.map(KafkaApplication::streams)),
        deployments,
        brokers.clusters(),
        brokers.topics(),
        brokers.transactionVersions(),
        parts.merge(KafkaApplication::createdTopics, CreatedTopic::site),
        brokerSettings,
        parts.merge(KafkaApplication::hazards, DeliveryHazard::site),
        externalTopics,
        ConnectorTasks.join(parts.merge(KafkaApplication::flows, Flow::entry)),
        parts.merge(KafkaApplication::jobs, CheckpointedJob::site),
        parts.merge(KafkaApplication::evidentTransactions, EvidentTransaction::site),
        transactionWork(parts.map(KafkaApplication::transactionWork)),
        parts.merge(KafkaApplication::constantIds, ConstantId::site),
        parts.merge(KafkaApplication::topicSources, TopicSource::user),
        parts.merge(KafkaApplication::unreadInputs, UnreadInput::place),
        parts.merge(KafkaApplication::neededProperties, NeededProperty::site),
        Peers.NONE);
  }

  /** Joins the models of two parts of one unit, which have no infrastructure yet. */
  public static KafkaApplication join(KafkaApplication one, KafkaApplication other) {
    return link(
        List.of(one, other),
        one.keys(),
        one.versions(),
        List.of(),
        new BrokerSide(List.of(), List.of(), List.of()),
        List.of(),
        List.of());
  }

  private static TransactionProtocol protocol(Parts<TransactionProtocol> parts) {
    return new TransactionProtocol(
        parts.merge(TransactionProtocol::calls, ProducerCall::site),
        parts.merge(TransactionProtocol::unclosed, ProducerState.Failed::call),
        parts.merge(TransactionProtocol::offsets, TransactionalOffsets::site),
        parts.merge(TransactionProtocol::pollingFaults, PollingFault::site),
        parts.merge(TransactionProtocol::concurrentTransactions, ConcurrentTransaction::begin),
        parts.merge(TransactionProtocol::callbackCalls, CallbackCall::site),
        parts.merge(TransactionProtocol::abandoned, AbandonedTransaction::site),
        parts.merge(TransactionProtocol::uncheckedSends, UncheckedSend::site),
        parts.merge(TransactionProtocol::swallowedFencings, SwallowedFencing::abort),
        parts.merge(TransactionProtocol::shortLivedProducers, ShortLivedProducer::creation));
  }

  private static TransactionWork transactionWork(Parts<TransactionWork> parts) {
    return new TransactionWork(
        parts.merge(TransactionWork::unreadCalls, UnreadCall::site),
        parts.merge(TransactionWork::switchedOffCalls, SwitchedOffCall::site),
        parts.merge(TransactionWork::senderEffects, SenderEffect::transaction),
        parts.merge(TransactionWork::senderCalls, SenderCall::site),
        parts.merge(TransactionWork::entityChanges, EntityChange::site),
        parts.merge(TransactionWork::callUses, CallUse::site));
  }

  private static ConsumerProtocol consuming(Parts<ConsumerProtocol> parts) {
    return new ConsumerProtocol(
        parts.merge(ConsumerProtocol::groupCalls, GroupCall::site),
        parts.merge(ConsumerProtocol::shareConsumers, ShareConsumer::creation),
        parts.merge(ConsumerProtocol::shareUses, ShareUse::site),
        parts.merge(ConsumerProtocol::spanningTransactions, SpanningTransaction::poll),
        parts.merge(ConsumerProtocol::aheadOffsets, AheadOffsets::site),
        parts.merge(ConsumerProtocol::assumedPipelines, AssumedPipeline::producer),
        parts.merge(ConsumerProtocol::assumedSettings, AssumedSettings::reader),
        parts.merge(ConsumerProtocol::replyContainers, ReplyContainer::site));
  }

  private static PlainConsuming plainConsuming(Parts<PlainConsuming> parts) {
    return new PlainConsuming(
        parts.merge(PlainConsuming::loops, ConsumerLoop::poll),
        parts.merge(PlainConsuming::commits, ConsumerCommit::site),
        parts.merge(PlainConsuming::passedOn, Function.identity()));
  }

  private static Sending sending(Parts<Sending> parts) {
    return new Sending(
        parts.merge(Sending::unchecked, UnobservedSend::site),
        parts.merge(Sending::repeated, RepeatedSend::site),
        parts.merge(Sending::abandoned, AbandonedProducer::send),
        parts.merge(Sending::redundantWaits, RedundantWait::site),
        parts.merge(Sending::offsetReads, OffsetRead::site),
        parts.merge(Sending::dependencies, DeliveryDependency::send));
  }

  private static StreamsUse streams(Parts<StreamsUse> parts) {
    return new StreamsUse(
        parts.merge(StreamsUse::applications, StreamsApplication::creation),
        parts.merge(StreamsUse::steps, TopologyStep::entry),
        parts.merge(StreamsUse::guarantees, Setting::site),
        parts.merge(StreamsUse::droppingHandlers, DroppingHandler::declaration),
        parts.merge(StreamsUse::outputs, TopologyOutput::site));
  }

  /** The same part of the model of each unit. */
  private record Parts<P>(List<P> all) {
    <T> Parts<T> map(Function<P, T> part) {
      return new Parts<>(all.stream().map(part).toList());
    }

    <T> List<T> merge(Function<P, List<T>> facts, Function<T, Site> site) {
      Map<Site, List<T>> bySite = new TreeMap<>();
      for (P part : all) {
        for (T fact : facts.apply(part)) {
          List<T> known = bySite.computeIfAbsent(site.apply(fact), first -> new ArrayList<>());
          if (!known.contains(fact)) {
            known.add(fact);
          }
        }
      }
      return bySite.values().stream().flatMap(List::stream).toList();
    }
  }
}
