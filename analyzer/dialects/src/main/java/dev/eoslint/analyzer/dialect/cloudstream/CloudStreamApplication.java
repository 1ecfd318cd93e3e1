package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.FunctionDefinition;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.project.AnalysisUnit;
import java.util.List;

/** The bindings of one application that has a Kafka binder. */
final class CloudStreamApplication implements DialectSession {
  private final ModuleContext module;
  private final Binders binders;
  private final ListenerCalls calls;
  private final BinderClients clients;
  private final Outputs outputs;
  private final Inputs inputs;
  private final Topologies topologies;
  private final BoundFunctions functions;
  private final Channels channels;

  CloudStreamApplication(ModuleContext module, Binders binders) {
    SpringBeans beans = new SpringBeans(module);
    FunctionBeans functionBeans = new FunctionBeans(beans);
    this.module = module;
    this.binders = binders;
    this.calls = new ListenerCalls(module.facts());
    this.clients = new BinderClients(module, binders);
    this.outputs = new Outputs(module.facts(), binders, clients);
    this.inputs =
        new Inputs(module.facts(), binders, clients, calls, new FailureHandling(binders, beans));
    this.topologies = new Topologies(module, binders, clients);
    this.functions =
        new BoundFunctions(module.facts(), binders, functionBeans, inputs, outputs, topologies);
    this.channels = new Channels(module, binders, beans, inputs, outputs);
  }

  @Override
  public List<LibrarySemantics> semantics() {
    return List.of(new MessagingSemantics(module, binders, outputs), channels);
  }

  @Override
  public List<FrameworkModel> frameworks() {
    return List.of(calls, channels);
  }

  @Override
  public void runEntryPoints(Interpreter interpreter) {
    if (module.unit().kind() == AnalysisUnit.Kind.SHARED_LIBRARY) {
      return;
    }
    UncheckedBindings unchecked = new UncheckedBindings(module, binders, clients);
    if (!binders.hasReactiveBinder()) {
      UnseenFunctions unseen =
          new UnseenFunctions(module.facts(), binders, inputs, outputs, topologies);
      for (FunctionDefinition definition : FunctionDefinition.allOf(binders)) {
        if (!functions.run(definition, interpreter)) {
          unseen.add(definition);
        }
      }
      channels.runListeners(interpreter);
      topologies.addForAnnotatedMethods();
    }
    unchecked.report();
  }

  @Override
  public void finish() {
    if (module.unit().kind() != AnalysisUnit.Kind.SHARED_LIBRARY) {
      outputs.addUnseenSenders();
    }
    clients.finish();
  }
}
