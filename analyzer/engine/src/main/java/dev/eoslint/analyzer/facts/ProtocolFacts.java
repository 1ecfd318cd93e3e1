package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Collects what is seen of the protocol of transactions over all executions. */
public final class ProtocolFacts {
  private final Set<Site> begunWithLess = new HashSet<>();
  private final ClosingFacts closings = new ClosingFacts();
  private final Set<CommitBeside> commitsBeside = new LinkedHashSet<>();

  private record CommitBeside(PollingFault fault, int consumer, ScopeFact transaction) {}

  /** Returns what tells whether something closes the producers. */
  public ClosingFacts closings() {
    return closings;
  }

  /** Remembers that {@code begin} does not wait until a collection has become large. */
  public void addBegunWithLess(Site begin) {
    begunWithLess.add(begin);
  }

  /** Returns whether {@code begin} was seen not to wait until a collection has become large. */
  public boolean isBegunWithLess(Site begin) {
    return begunWithLess.contains(begin);
  }

  /**
   * Records a commit of {@code consumer} next to {@code transaction}. It is no fault if the
   * transaction turns out to commit another consumer's offsets, so that this one only triggers it.
   *
   * @param committed whether the transaction has committed by then
   */
  public void addCommitBeside(
      Site commit, List<CallStep> path, int consumer, ScopeFact transaction, boolean committed) {
    PollingFault fault =
        new PollingFault(
            PollingFault.Kind.COMMITS_BESIDE_TRANSACTION,
            commit,
            transaction.begin(),
            path,
            Explanation.NONE,
            committed);
    commitsBeside.add(new CommitBeside(fault, consumer, transaction));
  }

  Stream<PollingFault> commitsBeside() {
    return commitsBeside.stream()
        .filter(commit -> !commit.transaction().commitsOnlyForOthers(commit.consumer()))
        .map(CommitBeside::fault);
  }
}
