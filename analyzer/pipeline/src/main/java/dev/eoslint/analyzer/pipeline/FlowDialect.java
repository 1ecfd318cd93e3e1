package dev.eoslint.analyzer.pipeline;

import dev.eoslint.analyzer.dialect.aop.ClientFallbacks;
import dev.eoslint.analyzer.dialect.aop.RetryProxies;
import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.pipeline.call.Attachments;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.call.CallRoles;
import dev.eoslint.analyzer.pipeline.call.ClientCalls;
import dev.eoslint.analyzer.pipeline.call.CommandEffects;
import dev.eoslint.analyzer.pipeline.call.Commands;
import dev.eoslint.analyzer.pipeline.call.FlowSemantics;
import dev.eoslint.analyzer.pipeline.call.UnreadCalls;
import dev.eoslint.analyzer.pipeline.call.UnseenCalls;
import dev.eoslint.analyzer.source.Deferred;
import java.util.List;
import java.util.function.Supplier;

/**
 * Plugs the delivery analysis of pipelines into the abstract interpreter, as a dialect that serves
 * every framework. It records what calls do while the code is interpreted, and starts {@link
 * FlowAnalysis} after all dialects have stated their facts.
 */
public final class FlowDialect implements Dialect {

  private final Supplier<Catalogue> catalogue;
  private final Deferred<HarmlessLibraries> harmless = new Deferred<>(HarmlessLibraries::load);
  private final Deferred<HarmlessLibraries> annotations =
      new Deferred<>(HarmlessLibraries::annotations);

  /** Takes the table of library calls, whose types count as understood. */
  public FlowDialect(Supplier<Catalogue> catalogue) {
    this.catalogue = catalogue;
  }

  /** A promise is checked wherever it stands. */
  @Override
  public Triggers triggers() {
    return new Triggers(
        /* configuration= */ List.of(),
        /* source= */ List.of("eoslint:guarantee"),
        /* clients= */ List.of(),
        /* hints= */ List.of());
  }

  @Override
  public DialectSession open(ModuleContext module) {
    FactCollector facts = module.facts();

    CallDefaults defaults = new CallDefaults(harmless.get(), catalogue.get());
    ClientFallbacks fallbacks = new ClientFallbacks(module);
    Commands commands = new Commands(defaults, facts);
    CommandEffects effects = new CommandEffects(commands);
    UnseenCalls unseen = new UnseenCalls(defaults);
    UnreadCalls unread =
        new UnreadCalls(
            facts, unseen, commands, new IdleCode(harmless.get()).allowingReads(catalogue.get()));
    FlowSemantics semantics =
        new FlowSemantics(
            facts,
            new CallRoles(facts, fallbacks),
            new ClientCalls(facts),
            unseen,
            commands,
            unread);
    RetryProxies retries = new RetryProxies(module);
    facts.flows().adviseWith(retries);
    Attachments attachments =
        new Attachments(
            module.project(), facts, annotations.get(), harmless.get(), catalogue.get());
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return List.of(semantics, retries, attachments, effects);
      }

      @Override
      public List<FrameworkModel> frameworks() {
        return List.of(attachments, semantics, retries, fallbacks);
      }

      @Override
      public void conclude() {
        new FlowAnalysis(
                facts,
                defaults,
                new ClassPathHint(module),
                new StoreSetup(module),
                module.demand(),
                module.progress())
            .run();
        unread.finish();
      }
    };
  }
}
