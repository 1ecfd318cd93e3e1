package dev.eoslint.analyzer.pipeline.inbox;

import static java.util.stream.Collectors.joining;

import dev.eoslint.analyzer.checker.machine.Visit;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The id of a call of an inbox class: the values by which the class looks up its row.
 *
 * @param own the statements of the class in this call
 * @param table the database and table that hold the id
 * @param parts with a constant in place of each one that many records share, such as the topic
 */
record InboxId(InboxUse use, List<DatabaseAccess> own, String table, List<IdPart> parts) {
  private static final String GROUP = "KafkaUtils.getConsumerGroupId";
  private static final Set<String> SHARED =
      Set.of(GROUP, "ConsumerRecord.topic", "ConsumerRecord.partition");

  /** Returns the ids of the calls that a listener makes, sorted by the calls that lead to them. */
  static List<InboxId> allOf(FlowCode code) {
    List<InboxUse> uses = InboxUse.allOf(code);
    List<DatabaseAccess> accesses = uses.isEmpty() ? List.of() : DatabaseAccess.allOf(code);
    return uses.stream().flatMap(use -> of(use, accesses, code).stream()).toList();
  }

  private static Optional<InboxId> of(InboxUse use, List<DatabaseAccess> accesses, FlowCode code) {
    // Another overload that may fit, and a call that is nested in this one, have their own.
    Site type = use.type().declaration().site();
    List<DatabaseAccess> own =
        use.own(accesses)
            .filter(access -> access.at().frame().entered().contains(use.method()))
            .filter(access ->
                access.at().way().stream().skip(use.call().way().size()).allMatch(type::contains))
            .toList();
    return own.stream()
        .filter(access -> !access.writes())
        .findFirst()
        .map(lookup ->
            new InboxId(
                use,
                own,
                code.trace().meanings().databaseAt(lookup.at().place()) + lookup.store(),
                RowKeys.of(lookup, code).stream()
                    .map(part -> constantIfShared(part, use, code))
                    .toList()));
  }

  private static IdPart constantIfShared(IdPart part, InboxUse use, FlowCode code) {
    AbstractValue value = part.value();
    Optional<String> source =
        part.is("groupid", listenerOf(use))
            ? Optional.of(GROUP)
            : value.lostAt().or(() -> value.asValue().innermostOrigin()).stream()
                .flatMap(code.trace().calls()::at)
                .map(Call::name)
                .filter(SHARED::contains)
                .findFirst();
    return source
        .map(name -> new IdPart(AbstractValue.known(name, use.call().site())))
        .orElse(part);
  }

  boolean hasGroup() {
    return parts.stream().map(IdPart::pattern).anyMatch(GROUP::equals);
  }

  /** Returns whether it is the same wherever the listener makes it for a record. */
  boolean isFixed() {
    return parts.stream().allMatch(part -> part.isFixed(listener()));
  }

  private static MethodSymbol listenerOf(InboxUse use) {
    return use.call().frame().entered().get(0);
  }

  MethodSymbol listener() {
    return listenerOf(use);
  }

  Occurrence call() {
    return use.call();
  }

  /** Returns whether both have the same constants and properties in the same table. */
  boolean isLike(InboxId other) {
    return table.equals(other.table) && pattern().equals(other.pattern());
  }

  private String pattern() {
    return parts.stream().map(IdPart::pattern).collect(joining());
  }

  /** Returns the visits in a run of the first statement to which the class gives the id. */
  List<Visit> visitsIn(List<Visit> run) {
    List<Place> places = own.stream().map(access -> access.at().place()).toList();
    List<Visit> mine =
        run.stream()
            .filter(visit -> visit.operands().records() != 0)
            .filter(visit -> places.contains(placeOf(visit)))
            .toList();
    return mine.stream().filter(visit -> visit.step().equals(mine.get(0).step())).toList();
  }

  /** Returns whether a visit is made during this call. */
  boolean contains(Visit visit) {
    List<Site> way = Occurrence.wayTo(placeOf(visit));
    int depth = call().way().size();
    return way.size() > depth && way.subList(0, depth).equals(call().way());
  }

  private static Place placeOf(Visit visit) {
    return new Place(visit.step().site(), visit.step().path());
  }
}
