package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.Meaning;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.Role;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of the suspect pass for Kafka Streams processors. It treats {@code forward()} as output
 * that can fail, and a state store that a punctuator empties as a buffer of records.
 */
final class Processors {

  static final String FORWARD = "ProcessorContext.forward";

  private static final String STREAMS = "org.apache.kafka.streams.";

  private final SuspectPass pass;
  private final Map<FieldSymbol, SuspectCandidate> stored = new LinkedHashMap<>();

  /** The calls by which it passes records on in a topology. */
  private final List<Work> forwards = new ArrayList<>();

  Processors(SuspectPass pass) {
    this.pass = pass;
  }

  void see(Call call) {
    String type = call.target().typeName();
    if (call.method().equals("forward")) {
      seeForward(call, type);
    } else if (LibraryName.STATE_STORE.matches(type)) {
      seeStore(call);
    }
  }

  void findPunctuators() {
    if (pass.pipeline.equals(pass)) {
      stored.forEach(this::findPunctuator);
    }
  }

  /** The nodes downstream and the serializers of their sinks run, and fail, inside this call. */
  private void seeForward(Call call, String type) {
    Meaning output =
        new Meaning(Role.SEND, FORWARD, "", List.of("StreamsException", "KafkaException"), true);
    Work work = new Work(call.site(), output, type, call.scope().path());
    forwards.add(work);
    boolean ofStreams =
        type.isEmpty()
            ? call.scope().type().file().imports().stream()
                .anyMatch(it -> it.name().startsWith(STREAMS))
            : type.startsWith(STREAMS);
    if (ofStreams && pass.pipeline.equals(pass) && call.getsData()) {
      call.summary().fails(work, Optional.empty());
      call.summary().acts.add(Summary.Act.KEEPS);
      if (call.derived().is(Trait.OUTCOME)) {
        call.summary().acts.add(Summary.Act.RECORDS);
      }
    }
  }

  private void seeStore(Call call) {
    List<FieldSymbol> holders = call.target().holders();
    if (call.method().equals("delete") && !pass.pipeline.equals(pass)) {
      call.summary().acts.add(Summary.Act.EMPTIES);
    } else if (call.method().startsWith("put") && call.getsData() && !holders.isEmpty()) {
      FieldSymbol field = holders.get(holders.size() - 1);
      String name = field.declaration().name() + "." + call.method();
      stored.putIfAbsent(field, call.candidate(Suspect.Kind.BUFFER, name, List.of()));
    }
  }

  /**
   * A store is a buffer if a punctuator goes through it, works on the entries or forwards them, and
   * deletes them. One that only deletes them lets state expire.
   */
  private void findPunctuator(FieldSymbol store, SuspectCandidate filling) {
    FieldReads reads = new FieldReads(store);
    for (MethodSymbol user : store.owner().declaredMethods().toList()) {
      if (!pass.runs(user)
          && callsOn(user, reads).anyMatch(LibraryName.STATE_STORE_SCAN::matches)) {
        SuspectPass drain = pass.ofDrain(user, filling);
        List<SuspectCandidate> candidates = new ArrayList<>(drain.candidates());
        candidates.removeIf(it -> !it.work().isEmpty() && isOnStore(it));
        List<Work> work = new ArrayList<>(SuspectCandidate.workOf(candidates));
        work.addAll(drain.processors.forwards);
        if (!work.isEmpty()
            && store
                .owner()
                .declaredMethods()
                .filter(drain::runs)
                .anyMatch(it -> callsOn(it, reads).anyMatch("delete"::equals))) {
          pass.buffers.walked.addAll(drain.walked());
          candidates.forEach(candidate -> pass.add(candidate).follows(filling.site()));
          pass.add(filling).endangers(work);
          filling.fillsStoreOf(store.owner().declaration().site());
        }
      }
    }
  }

  private static boolean isOnStore(SuspectCandidate candidate) {
    return candidate.work().stream()
        .allMatch(work -> LibraryName.STATE_STORE.matches(work.client()));
  }

  private static Stream<String> callsOn(MethodSymbol method, FieldReads store) {
    return method
        .find(Expression.Call.class)
        .filter(call -> method.part(call).receiver().filter(store::include).isPresent())
        .map(Expression.Call::name);
  }
}
