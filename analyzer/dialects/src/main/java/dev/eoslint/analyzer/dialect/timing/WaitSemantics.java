package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.TransactionClock;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;

/**
 * Sees where code waits in transactions. It looks at calls of many libraries and leaves them to
 * those who know them.
 */
final class WaitSemantics implements LibrarySemantics {

  private static final String RECORD = "org.apache.kafka.clients.consumer.ConsumerRecord";

  private final FactCollector facts;
  private final Latches latches;
  private final WholeInputs inputs;

  /** Creates semantics that tell {@code facts} what they see. */
  WaitSemantics(FactCollector facts) {
    this.facts = facts;
    this.latches = new Latches(facts);
    this.inputs = new WholeInputs(facts);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return Keyboard.knowsType(qualifiedName) || WaitingCalls.knowsType(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return Keyboard.constant(typeName, field);
  }

  @Override
  public void observe(Invocation invocation) {
    latches.observe(invocation);
    inputs.observe(invocation);
    WaitingCalls.observe(invocation);
    WaitingCalls.of(invocation, latches).ifPresent(waiting -> note(waiting, invocation));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return Latches.create(invocation)
        .or(() -> Keyboard.create(invocation))
        .or(() -> Inputs.query(invocation));
  }

  private void note(WaitingCalls.Waiting waiting, Invocation invocation) {
    Frame frame = invocation.frame();
    if (frame.handlesException()) {
      return;
    }
    Optional<ScopeFact> managed = frame.innermost(ScopeFact.class);
    if (managed.isPresent()) {
      List<Frame.EnclosingScope> inside =
          frame.scopes().subList(frame.scopes().lastIndexOf(managed.get()), frame.scopes().size());
      add(waiting, managed.get(), Frame.Iteration.among(inside), List.of(), invocation);
      return;
    }
    OpenTransactions.around(invocation.state(), frame).stream()
        .filter(transaction -> frame.loops().containsAll(transaction.loops()))
        .filter(transaction -> transaction.caught().isEmpty())
        .forEach(transaction -> add(waiting, transaction, invocation));
  }

  private void add(WaitingCalls.Waiting waiting, InTransaction transaction, Invocation invocation) {
    List<Frame.Iteration> inside =
        invocation.frame().iterations().stream()
            .filter(iteration -> !transaction.loops().contains(iteration.loop()))
            .toList();
    add(waiting, transaction.scope(), inside, transaction.scope().conditions(), invocation);
  }

  private void add(
      WaitingCalls.Waiting waiting,
      ScopeFact transaction,
      List<Frame.Iteration> inside,
      List<Site> before,
      Invocation invocation) {
    Frame frame = invocation.frame();
    Optional<Frame.Iteration> records = overRecords(inside, frame);
    boolean conditional =
        records.isPresent()
            ? frame.conditions().size() > records.get().conditions()
            : !before.containsAll(frame.conditions());
    transaction.add(
        new Wait(
            invocation.site(),
            waiting.name(),
            waiting.length(),
            TransactionClock.mayRun(transaction, invocation.state()),
            records.isPresent(),
            conditional,
            transaction.pathFrom(frame.path()),
            records.isPresent()
                ? !conditional
                : isInEachRecordsTransaction(transaction, invocation)));
  }

  /**
   * Returns whether the polling thread runs {@code transaction} for each record of a poll, and
   * makes the call each time. A loop in between may have no round.
   */
  private boolean isInEachRecordsTransaction(ScopeFact transaction, Invocation invocation) {
    Frame frame = invocation.frame();
    if (frame.isPerhapsRun()) {
      return false;
    } else if (transaction.isBegunForEachRecord()) {
      return frame.loops().isEmpty()
          && frame.conditions().isEmpty()
          && frame.detachments() == 0
          && !followsExit(invocation, Optional.empty());
    }
    return overRecords(frame.iterations(), frame)
            .filter(records -> frame.conditions().size() == records.conditions())
            .filter(records -> !followsExit(invocation, Optional.of(records.loop())))
            .isPresent()
        && invocation.state().allStatuses(ConsumerTypestate.Polled.class).stream()
            .anyMatch(poll -> poll.detachments() == frame.detachments());
  }

  /**
   * Returns whether an earlier statement can skip the call, within {@code loop} if there is one.
   * The conditions of a frame are only those around the call.
   */
  private static boolean followsExit(Invocation call, Optional<Site> loop) {
    return CallStack.around(call.site(), call.frame()).stream()
        .takeWhile(level -> loop.filter(level.statement().site()::contains).isEmpty())
        .flatMap(CallStack.Enclosing::earlierStatements)
        .flatMap(earlier -> TreeWalk.find(Statement.class, earlier))
        .anyMatch(each -> each instanceof Statement.Return || each instanceof Statement.Continue);
  }

  /** Returns the innermost loop if it goes over records that a consumer polled. */
  private Optional<Frame.Iteration> overRecords(List<Frame.Iteration> iterations, Frame frame) {
    if (iterations.isEmpty()) {
      return Optional.empty();
    }
    Frame.Iteration innermost = iterations.get(iterations.size() - 1);
    boolean loopsInside =
        !frame.loops().isEmpty()
            && !frame.loops().get(frame.loops().size() - 1).equals(innermost.loop());
    return Optional.of(innermost)
        .filter(iteration -> !loopsInside && !iteration.sources().isEmpty())
        .filter(iteration ->
            iteration
                .element()
                .filter(type -> type.is(RECORD) || isBatchElement(type))
                .isPresent());
  }

  private boolean isBatchElement(JavaType type) {
    return facts
        .trace()
        .delivery()
        .flatMap(Delivery::batchElement)
        .filter(type::equals)
        .isPresent();
  }
}
