package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.dialect.kafka.offsets.OffsetSemantics;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a sink task asks of Connect, and what it does when it is asked to flush. */
final class TaskSemantics implements LibrarySemantics {
  static final String RECORD = PlugIns.PACKAGE + ".sink.SinkRecord";
  private static final String CONTEXT = PlugIns.PACKAGE + ".sink.SinkTaskContext";
  private static final String REPORTER = PlugIns.PACKAGE + ".sink.ErrantRecordReporter";
  private static final Set<String> TYPES =
      Set.of(RECORD, CONTEXT, REPORTER, PlugIns.SINK_TASK, PlugIns.SOURCE_TASK);

  /** {@code context} is a field of Connect's class, so its type is often not known. */
  private static final Set<String> OF_CONTEXT =
      Set.of("timeout", "pause", "resume", "requestCommit", "assignment", "configs");

  private final Set<Site> seeks = new TreeSet<>();
  private boolean running;
  private boolean busy;

  /** Runs the code of a task, and returns where it tells Connect from which offsets to read. */
  List<Site> seeksOf(Runnable task) {
    seeks.clear();
    running = true;
    task.run();
    running = false;
    return List.copyOf(seeks);
  }

  /** Runs {@code code}, and returns whether it does more than to log and copy offsets. */
  boolean isBusy(Runnable code) {
    busy = false;
    code.run();
    return busy;
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return TYPES.contains(qualifiedName) || PlugIns.CONNECTORS.contains(qualifiedName);
  }

  @Override
  public void observe(Invocation call) {
    if (!running) {
      return;
    }
    boolean flushesOther = call.method().equals("flush") && !call.isOn(PlugIns.SINK_TASK);
    busy |=
        flushesOther
            || !(LibraryName.OFFSET_COPYING_METHOD.matches(call.method())
                || Reporting.isReport(call.method()));
    if (call.method().equals("offset") && !call.arguments().isEmpty() && mayBeOnContext(call)) {
      seeks.add(call.site());
    }
  }

  private static boolean mayBeOnContext(Invocation call) {
    return call.isOn(CONTEXT) || call.typeName().isEmpty() || call.typeName().equals("context");
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (!running) {
      return Optional.empty();
    } else if (call.calls(PlugIns.SINK_TASK, "preCommit")) {
      flush(call);
      return call.argument(0);
    } else if (call.calls(RECORD, "kafkaOffset") || call.calls(RECORD, "originalKafkaOffset")) {
      return Optional.of(OffsetSemantics.offset(call));
    } else if (call.method().equals("errantRecordReporter")) {
      return Optional.of(AbstractValue.ofType(JavaType.library(REPORTER)));
    }
    return mayBeOnContext(call)
            && OF_CONTEXT.contains(call.method())
            && call.derivedResult().sources().isEmpty()
        ? Optional.of(AbstractValue.opaque())
        : Optional.empty();
  }

  /** Source: {@code SinkTask.preCommit}, which flushes and returns the offsets that it is given. */
  private static void flush(Invocation call) {
    call.receiverAs(Instance.class)
        .flatMap(task -> PlugIns.implementation(task.type(), "flush", 1, "Map"))
        .ifPresent(flush ->
            call.engine()
                .invoke(
                    flush,
                    call.receiver().orElseThrow(),
                    call.arguments(),
                    call.state(),
                    call.frame(),
                    call.site()));
  }
}
