package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.InboxCall;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds how a Spring listener would call an inbox class, and whether that would change its work.
 */
public record InboxSurvey(FlowCode code, Records records, StoreSetup stores) {

  /** Returns the call for the writes that no call of an inbox covers yet; none without such. */
  public Optional<InboxCall> find() {
    List<InboxUse> uses = InboxUse.allOf(code);
    List<DatabaseAccess> all = DatabaseAccess.allOf(code);
    List<DatabaseAccess> open =
        all.stream()
            .filter(access -> uses.stream().noneMatch(use -> use.contains(access.at())))
            .toList();
    if (open.stream().noneMatch(DatabaseAccess::writes)) {
      return Optional.empty();
    }
    Placement.Finder finder = new Placement.Finder(code, records, open);
    Placement placement = finder.find();
    WrittenDatabase database = new WrittenDatabase(code, finder.writes());
    return stores
        .inboxFor(records.entry().owner(), database.beans())
        .map(type -> callOf(type, placement, finder.writes(), database.isOnlyOne()));
  }

  /**
   * Returns the class for a call that the user has pasted before writing the class. An imported one
   * is a library's.
   */
  public static Optional<InboxClass> missingClass(FlowCode code, StoreSetup stores) {
    return code.methods().stream()
        .map(MethodSymbol::owner)
        .distinct()
        .flatMap(owner ->
            owner.declaration().fields().stream()
                .map(field -> owner.resolve(field.type()).name())
                .filter(name -> name.endsWith("Inbox"))
                .flatMap(name ->
                    stores
                        .inboxFor(owner, Optional.empty())
                        .filter(type -> !type.exists() && type.name().equals(name))
                        .stream()))
        .findFirst();
  }

  private InboxCall callOf(
      InboxClass type, Placement placement, List<DatabaseAccess> writes, Answer oneDatabase) {
    MethodSymbol host = placement.host();
    Work work = Work.in(host, placement.covered(), code);
    Occurrence write = writes.get(0).at();
    Optional<Transaction> joined =
        Obstacles.effective(
            new Surroundings(code, write)
                .intendedTransactions()
                .filter(layer -> work.isAround().test(layer.span())));
    PlannedCall planned = new PlannedCall(work, type, joined);
    Optional<InboxObstacle> obstacle = planned.obstacle(writes);
    Optional<InboxCall.Id> id = idAt(placement, write);
    return new InboxCall(
        type,
        host.displayName(),
        fieldFor(type, host),
        id,
        Records.freeName("outcome", List.of(host)),
        new InboxCall.Sends(
            sendsMayDependOn(placement.covered()),
            code.has(event -> isRequest(event) && work.runs().test(Occurrence.of(event))),
            placeOfSends(host, joined),
            sendersCalledBy(host, placement.covered())),
        joined.map(transaction -> planned.describe(transaction, write)),
        obstacle,
        List.of(
            Precondition.WORK_ON_LISTENER_THREAD.holdsIf(
                writes.stream().allMatch(each -> each.at().frame().detachments() == 0)),
            Precondition.WRITES_TO_ONE_DATABASE.is(oneDatabase),
            Precondition.WORK_OF_ONE_RECORD.holdsIf(id.isPresent()),
            Precondition.WORK_STAYS_THE_SAME.holdsIf(obstacle.isEmpty())),
        placement.covered().stream()
            .flatMap(access -> lastInProject(access.at()).stream())
            .distinct()
            .sorted()
            .toList());
  }

  /** Returns the record for the call, with the parameters that bring it there. */
  private Optional<InboxCall.Id> idAt(Placement placement, Occurrence write) {
    MethodSymbol entry = records.entry();
    Optional<Variable> batch = records.batch();
    MethodSymbol host = placement.host();
    if (batch.isPresent() && !isInOneRound(placement)) {
      return Optional.empty();
    } else if (records.copiesRecord()) {
      return Optional.of(InboxCall.Id.ofEvent(freeStep(host)));
    }
    Optional<String> payloads = batch.filter(any -> !records.getsRecords()).map(this::asRecords);
    if (payloads.isPresent()
        && entry.owner().project().mentions("BatchMessagingMessageConverter")) {
      return Optional.empty();
    }
    Function<MethodSymbol, Optional<String>> own =
        method -> write.siteIn(method).flatMap(place -> records.recordIn(method, place));
    // The loop over a batch has the record, or gets it with the changed parameter.
    Deque<MethodSymbol> receivers = new ArrayDeque<>();
    for (int depth = placement.chain().size() - 1; depth >= (batch.isPresent() ? 1 : 0); depth--) {
      if (own.apply(placement.chain().get(depth)).isPresent()) {
        break;
      }
      receivers.addFirst(placement.chain().get(depth));
    }
    return Optional.of(
        new InboxCall.Id(
            own.apply(host)
                .or(() ->
                    Optional.of(
                        Records.freeName(
                            "record", receivers.isEmpty() ? List.of(host) : receivers))),
            freeStep(host),
            receivers.stream()
                .flatMap(InboxSurvey::declarationsOf)
                .map(MethodSymbol::displayName)
                .distinct()
                .toList(),
            !receivers.isEmpty() && !host.equals(entry) && host.calls().limit(2).count() > 1,
            batch.isPresent() && host.equals(entry),
            payloads));
  }

  /**
   * Returns the methods of the project's interfaces that {@code method} implements, and then
   * itself.
   */
  private static Stream<MethodSymbol> declarationsOf(MethodSymbol method) {
    Method declared = method.declaration();
    Stream<MethodSymbol> implemented =
        method.owner().methods(declared.name(), declared.parameters().size()).stream()
            .filter(other -> other.declaration().body().isEmpty())
            .filter(other ->
                other.declaration().site().library().isEmpty() && !other.owner().isOutline());
    return Stream.concat(implemented, Stream.of(method));
  }

  /** Returns whether one loop over the batch holds all accesses, so that each is for one record. */
  private boolean isInOneRound(Placement placement) {
    return records
        .roundsOverBatch()
        .anyMatch(round ->
            placement.covered().stream().allMatch(each -> each.at().isWithin(round.site())));
  }

  private String asRecords(Variable payloads) {
    return "List<ConsumerRecord<?, %s>> %s"
        .formatted(
            payloads.type().arguments().stream().map(InboxSurvey::spelling).findFirst().orElse("?"),
            Records.freeName("records", List.of(records.entry())));
  }

  private static String spelling(TypeName type) {
    String arguments =
        type.arguments().stream().map(InboxSurvey::spelling).collect(Collectors.joining(", "));
    return type.name()
        + (arguments.isEmpty() ? "" : "<" + arguments + ">")
        + "[]".repeat(type.arrayDepth());
  }

  /** Returns the name of a method, with a number if the listener's code has it in an id already. */
  private String freeStep(MethodSymbol host) {
    Set<String> taken =
        code.methods().stream()
            .map(MethodSymbol::owner)
            .distinct()
            .flatMap(type -> type.find(Expression.Literal.class))
            .map(text -> text.text().split(":", -1)[0])
            .collect(Collectors.toSet());
    return Stream.iterate(1, number -> number + 1)
        .map(number -> host.displayName() + (number == 1 ? "" : "." + number))
        .filter(step -> !taken.contains(step))
        .findFirst()
        .orElseThrow();
  }

  private static InboxCall.Field fieldFor(InboxClass type, MethodSymbol host) {
    return host.owner().declaration().fields().stream()
        .filter(field -> field.type().simpleName().equals(type.name()))
        .findFirst()
        .map(field -> new InboxCall.Field(field.name(), /* exists= */ true))
        .orElseGet(() ->
            new InboxCall.Field(Records.freeName("inbox", List.of(host)), /* exists= */ false));
  }

  private Stream<Occurrence> sends() {
    return code.events(Event::isSend).map(Occurrence::of);
  }

  private static boolean isRequest(Event event) {
    return Accesses.effectOf(event).filter(effect -> effect.kind().isRequest()).isPresent();
  }

  private InboxCall.Sender placeOfSends(MethodSymbol host, Optional<Transaction> joined) {
    Site body = host.declaration().site();
    Site around = joined.map(Transaction::span).filter(body::contains).orElse(body);
    if (around.equals(records.entry().declaration().site())
        || sends().anyMatch(send -> send.isWithin(around))) {
      return InboxCall.Sender.SAME_METHOD;
    }
    return around.equals(body) && host.returnType().is("void")
        ? InboxCall.Sender.CALLER_WITHOUT_RESULT
        : InboxCall.Sender.CALLER;
  }

  /**
   * Returns whether the listener sends, and may learn something from the database first: from a
   * query, a result, an exception, or an entity that gets its id.
   */
  private boolean sendsMayDependOn(List<DatabaseAccess> accesses) {
    return sends()
        .map(Occurrence::frame)
        .anyMatch(frame ->
            frame.handlesException()
                || !frame.conditions().isEmpty()
                || accesses.stream().anyMatch(InboxSurvey::tellsSomething));
  }

  private static boolean tellsSomething(DatabaseAccess access) {
    Occurrence at = access.at();
    return !access.writes()
        || !at.way().stream().allMatch(call -> Syntax.isDropped(call, at.frame()))
        || (access.effect().filter(effect -> effect.kind() == EffectKind.ENTITY).isPresent()
            && !Syntax.argumentsAt(at.site(), at.frame())
                .allMatch(Expression.Creation.class::isInstance));
  }

  /** Returns the methods that make a send, and that {@code host} calls for or between accesses. */
  private List<String> sendersCalledBy(MethodSymbol host, List<DatabaseAccess> accesses) {
    List<Site> calls = accesses.stream().flatMap(it -> it.at().siteIn(host).stream()).toList();
    return sends()
        .flatMap(send -> send.frame().path().stream())
        .filter(step -> host.declaration().site().contains(step.site()))
        .filter(step ->
            calls.stream().anyMatch(call -> Occurrence.BY_END.compare(call, step.site()) <= 0)
                && calls.stream()
                    .anyMatch(call -> Occurrence.BY_END.compare(step.site(), call) <= 0))
        .map(CallStep::description)
        .distinct()
        .toList();
  }

  private static Optional<Site> lastInProject(Occurrence access) {
    return access.way().stream()
        .filter(call -> call.library().isEmpty())
        .reduce((outer, inner) -> inner);
  }
}
