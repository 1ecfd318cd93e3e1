package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.checker.machine.Visit;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the id of each call of an inbox class is the same in a retry, and that no other work
 * has it.
 *
 * @param flows all pipelines of the application
 */
public record InboxIds(FlowCode code, Search search, List<FlowCode> flows) {

  /** Adds the losses that are proven, and leaves the pipeline open where an id is in doubt. */
  public void addTo(FactCollector facts) {
    List<InboxId> ids = InboxId.allOf(code);
    List<List<Visit>> runs =
        search.pipeline().map(part -> part.result().visits()).orElse(List.of());
    for (InboxId id : ids) {
      checkParts(id, ids);
      new RepeatedIds(code, runs, facts).check(id, ids);
      if (runs.stream().anyMatch(run -> coversOtherRecords(id, run))) {
        doubt(
            code,
            id.call().site(),
            "The work of this inbox call is for several records, but its id is that of one. A retry can get another batch.",
            "Call the inbox once for each record.");
      }
      rivalOf(id)
          .ifPresent(rival ->
              doubt(
                  code,
                  id.call().site(),
                  "%s reads the same topic and makes the same inbox id, so only one of the two may do its work."
                      .formatted(rival.flow().origin().name()),
                  "Give each call its own step, such as the name of its listener."));
    }
  }

  static void doubt(FlowCode code, Site site, String reason, String remedy) {
    code.flow()
        .note(
            Grounds.open(
                Grounds.GapKind.UNPROVEN_INBOX,
                Grounds.Doubt.LOSS_AND_DUPLICATE,
                site,
                reason,
                remedy));
  }

  private void checkParts(InboxId id, List<InboxId> all) {
    Site site = id.call().site();
    List<IdPart> varying = id.parts().stream().filter(IdPart::varies).toList();
    if (varying.stream().anyMatch(IdPart::isArray)) {
      doubt(
          code,
          site,
          "The inbox id contains an array. Its text is its identity hash, which a retry changes.",
          "Decode the bytes, as with new String(bytes, StandardCharsets.UTF_8).");
    } else if (varying.stream().noneMatch(part -> part.is("offset", id.listener()))
        && varying.stream().anyMatch(part -> mayBeAbsent(part, id))) {
      doubt(
          code,
          site,
          "The inbox id contains a header that may be absent, so all records without it can have the same id.",
          "Make the header required, or use the record's topic, partition and offset.");
    } else if (!varying.isEmpty() && varying.stream().allMatch(varying.get(0)::isSameAs)) {
      List<DatabaseAccess> others =
          DatabaseAccess.allOf(code).stream()
              .filter(access -> all.stream().noneMatch(each -> each.own().contains(access)))
              .toList();
      if (new RowKeys(code, others).findingBy(varying.get(0)).isPresent()) {
        doubt(
            code,
            site,
            "The listener finds an existing row by the inbox id, so a later record for that row may be skipped.",
            "Use an id that no other record has, such as the record's topic, partition and offset.");
      }
    }
  }

  /** Returns whether a part is an optional header that no code tests. */
  private boolean mayBeAbsent(IdPart part, InboxId id) {
    return part.optionalHeader(id.listener())
            .filter(header -> !comparesWithNull(id.listener(), header))
            .isPresent()
        && DatabaseAccess.callsOf(code)
            .filter(call -> LibraryName.NULL_OR_BLANK_TEST.matches(call.method()))
            .flatMap(call -> call.operands().stream())
            .noneMatch(operand -> part.isSameAs(new IdPart(operand)));
  }

  private static boolean comparesWithNull(MethodSymbol method, Variable parameter) {
    return method
        .find(Expression.Binary.class)
        .filter(test -> test.left().isNull() || test.right().isNull())
        .flatMap(test -> Stream.of(test.left(), test.right()))
        .anyMatch(side -> method.part(side).names(parameter));
  }

  /** Returns whether a run writes for a record in a call whose id is only of other records. */
  private static boolean coversOtherRecords(InboxId id, List<Visit> run) {
    List<Visit> starts = id.visitsIn(run);
    int named = 0;
    for (Visit visit : run) {
      if (starts.contains(visit)) {
        named = visit.operands().records();
      } else if (named != 0
          && visit.step().isWork()
          && id.contains(visit)
          && (visit.operands().records() & ~named) != 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns another listener that gets the same records and makes the same id of them. */
  private Optional<FlowCode> rivalOf(InboxId id) {
    List<String> topics = topicsOf(code);
    return flows.stream()
        .filter(other -> !id.hasGroup() && !other.flow().entry().equals(code.flow().entry()))
        .filter(other -> topicsOf(other).stream().anyMatch(topics::contains))
        .filter(other -> InboxId.allOf(other).stream().anyMatch(id::isLike))
        .findFirst();
  }

  private static List<String> topicsOf(FlowCode code) {
    return code.flow().inputs().stream()
        .filter(topic -> !(topic instanceof Value.Unknown))
        .map(topic -> topic.textByDefault().orElseGet(topic::display))
        .toList();
  }
}
