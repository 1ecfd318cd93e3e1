package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryHazard.StraySend;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fix for clients of different clusters, which cannot share a transaction, and whether code
 * follows it.
 */
public final class TwoClusters {

  /** The fix for offsets that their transaction cannot hold. */
  public static final String OFFSETS =
      "The consumer and the producer use different clusters, and no transaction spans both. Commit"
          + " the offsets through the consumer only after the transaction has committed, with"
          + " auto-commit off, and deduplicate downstream.";

  private static final String SEND =
      "This producer uses another cluster, and no transaction spans both. Give the record an id that its consumers deduplicate on.";

  private final Set<Site> transactions = new HashSet<>();
  private final Map<Site, Boolean> committedFirst = new HashMap<>();
  private final Set<Site> sends = new HashSet<>();
  private final Map<Site, Producer> producerBySend = new HashMap<>();
  private final Map<Site, Producer> producerByBegin = new HashMap<>();

  /** Finds the transactions and sends that are on another cluster than their input. */
  public TwoClusters(KafkaApplication application) {
    for (Pipeline pipeline : application.pipelines()) {
      Stream.concat(
              pipeline.transaction().stream(),
              pipeline.unmanaged().stream().flatMap(it -> it.ownTransactions().stream()))
          .filter(transaction -> spans(pipeline, transaction))
          .forEach(transaction -> transactions.add(transaction.begin()));
    }
    for (PollingFault commit :
        application.protocol().pollingFaults(PollingFault.Kind.COMMITS_BESIDE_TRANSACTION)) {
      committedFirst.merge(commit.other(), commit.afterCommit(), Boolean::logicalAnd);
    }
    for (TransactionScope scope : application.transactions()) {
      scope.producer().ifPresent(producer -> producerByBegin.putIfAbsent(scope.begin(), producer));
    }
    for (Flow flow : application.flows()) {
      List<? extends Client> inputs =
          flow.origin().kind() == Flow.Kind.TOPOLOGY
              ? application.streams().applications().stream()
                  .filter(streams -> streams.module().equals(flow.module()))
                  .toList()
              : flow.consumer().stream().toList();
      for (Flow.Output output : flow.outputs()) {
        output.producer().ifPresent(sender -> producerBySend.putIfAbsent(output.site(), sender));
        Optional<Producer> producer = output.producer().filter(any -> !inputs.isEmpty());
        if (producer.filter(it -> inputs.stream().allMatch(in -> areApart(in, it))).isPresent()) {
          sends.add(output.site());
        }
      }
    }
  }

  /** Returns whether a transaction is on another cluster than the offsets of its pipeline. */
  public static boolean spans(Pipeline pipeline, TransactionScope transaction) {
    return transaction.producer().filter(it -> areApart(pipeline.consumer(), it)).isPresent();
  }

  /** Returns the {@code usual} fix to send offsets, unless this transaction cannot hold them. */
  public SuggestedFix ofOffsets(Site transaction, String usual) {
    return choose(usual, transactions.contains(transaction), OFFSETS);
  }

  /**
   * Returns whether the transaction that begins here cannot hold the offsets, and its consumer
   * commits them only after it has committed. That is the best that two clusters allow.
   */
  public boolean commitInOrder(Site transaction) {
    return transactions.contains(transaction) && committedFirst.getOrDefault(transaction, false);
  }

  /** Returns the {@code usual} fix to join the input's transaction, unless this send cannot. */
  public SuggestedFix ofSend(Site send, String usual) {
    return choose(usual, sends.contains(send), SEND);
  }

  /** Returns the same for a send that misses the transaction which begins at {@code begin}. */
  public SuggestedFix ofSend(Site send, Site begin, String usual) {
    return choose(usual, isApart(send, begin), SEND);
  }

  /** Returns the framework's words for a send, without a fix that two clusters rule out. */
  public Explanation wordsFor(StraySend send) {
    Explanation words = send.explanation();
    return isApart(send.site(), send.boundary()) ? words.withFix(SEND) : words;
  }

  private static SuggestedFix choose(String usual, boolean apart, String otherwise) {
    return SuggestedFix.choose(
        List.of(CandidateFix.inWords(usual, List.of(Precondition.ONE_CLUSTER.holdsIf(!apart)))),
        otherwise);
  }

  private boolean isApart(Site send, Site begin) {
    Producer sender = producerBySend.get(send);
    Producer transactional = producerByBegin.get(begin);
    return (sender == null || transactional == null)
        ? sends.contains(send)
        : areApart(sender, transactional);
  }

  private static boolean areApart(Client one, Client other) {
    return one.configs().stream()
        .anyMatch(left ->
            other.configs().stream()
                .filter(right -> right.profile().equals(left.profile()))
                .flatMap(right -> servers(other, right).stream())
                .flatMap(second ->
                    servers(one, left).map(first -> Clusters.relation(first, second)).stream())
                .anyMatch(relation -> relation != Clusters.Relation.PERHAPS_SAME));
  }

  private static Optional<Value> servers(Client client, ClientConfig config) {
    return Clusters.servers(client, config).map(Setting::value);
  }
}
