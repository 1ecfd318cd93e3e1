package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.FunctionDefinition;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.Optional;

/** Adds what properties alone show of bound functions that are not in the Java sources. */
record UnseenFunctions(
    FactCollector facts, Binders binders, Inputs inputs, Outputs outputs, Topologies topologies) {

  void add(FunctionDefinition definition) {
    Optional<SourceFile> source =
        binders.code().inOtherLanguages(definition.functions().get(0)).stream()
            .filter(file ->
                binders.code().contains(file, "Bean") || binders.code().contains(file, "Component"))
            .findFirst();
    boolean topology =
        binders.hasStreamsBinder()
            && source.map(file -> binders.code().contains(file, "kafka.streams")).orElse(true);
    Optional<Binding> input = configured(definition.input(0), definition);
    Optional<Binding> output = configured(definition.output(0), definition);
    if (topology) {
      topologies.addUnseen(definition);
    } else if (input.isEmpty()) {
      // Without a definition, the name of an output may be one that only StreamBridge uses.
      if (source.isPresent()) {
        output.ifPresent(binding -> outputs.sendAlone(binding, binding.site().orElseThrow()));
        addGap(definition, source);
      }
      return;
    } else if (binders.isOnClassPath() || source.isPresent()) {
      // A file alone may be an overlay for an application that is built elsewhere.
      addPipeline(definition, input.get(), output);
    }
    addGap(definition, source);
  }

  private void addPipeline(FunctionDefinition definition, Binding input, Optional<Binding> output) {
    Site entry = input.site().orElseThrow();
    String name = definition.name();
    facts.startExecution(Optional.empty());
    FlowFact flow =
        facts
            .flows()
            .add(
                entry,
                new Flow.Origin(
                    Flow.Kind.LISTENER,
                    Framework.SPRING_CLOUD_STREAM.displayName(),
                    name,
                    name,
                    entry));
    flow.leavesOpen(
        entry, "The code of the function is not in the Java sources.", "Review it manually.");
    Frame.EnclosingScope scope = inputs.addUnseen(input, flow);
    output.ifPresent(binding -> {
      outputs.sendUnseenResult(binding, scope);
      outputs.show(binding, binding.site().orElseThrow(), flow);
    });
  }

  private Optional<Binding> configured(String name, FunctionDefinition definition) {
    return binders
        .binding(name, Optional.empty(), definition.profiles())
        .filter(binding -> binding.site().isPresent());
  }

  private void addGap(FunctionDefinition definition, Optional<SourceFile> source) {
    facts.addGap(
        new CoverageGap(
            source.map(file -> Site.startOf(file.path())).orElse(definition.site()),
            source.isPresent()
                ? CoverageGap.Kind.UNSUPPORTED_LANGUAGE
                : CoverageGap.Kind.UNRESOLVED_FACTORY,
            "The code of function '%s' was not checked: no single Java bean defines it."
                .formatted(String.join("|", definition.functions())),
            source.isPresent()
                ? "Review its delivery guarantees manually."
                : "Include the module that defines it, or review it manually."));
  }
}
