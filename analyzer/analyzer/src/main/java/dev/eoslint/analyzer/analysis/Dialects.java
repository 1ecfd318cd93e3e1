package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.dialect.binding.BindingDialect;
import dev.eoslint.analyzer.dialect.callback.CallbackDialect;
import dev.eoslint.analyzer.dialect.cloudstream.CloudStreamDialect;
import dev.eoslint.analyzer.dialect.connect.ConnectDialect;
import dev.eoslint.analyzer.dialect.delivery.DeliveryDialect;
import dev.eoslint.analyzer.dialect.effect.EffectDialect;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.mapper.MappedStatement;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.dialect.evident.EvidentDialect;
import dev.eoslint.analyzer.dialect.flink.FlinkDialect;
import dev.eoslint.analyzer.dialect.handler.HandlerDialect;
import dev.eoslint.analyzer.dialect.inject.InjectDialect;
import dev.eoslint.analyzer.dialect.kafka.KafkaDialect;
import dev.eoslint.analyzer.dialect.micronaut.MicronautDialect;
import dev.eoslint.analyzer.dialect.mutiny.MutinyDialect;
import dev.eoslint.analyzer.dialect.reactorkafka.ReactorKafkaDialect;
import dev.eoslint.analyzer.dialect.settings.SettingsDialect;
import dev.eoslint.analyzer.dialect.smallrye.SmallRyeDialect;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.ModulePart;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.dialect.spring.SpringDialect;
import dev.eoslint.analyzer.dialect.spring.bean.ComponentScan;
import dev.eoslint.analyzer.dialect.spring.bean.SeparateContexts;
import dev.eoslint.analyzer.dialect.streams.StreamsDialect;
import dev.eoslint.analyzer.dialect.timing.TimingDialect;
import dev.eoslint.analyzer.dialect.topic.TopicDialect;
import dev.eoslint.analyzer.dialect.typesafe.TypesafeDialect;
import dev.eoslint.analyzer.dialect.version.VersionDialect;
import dev.eoslint.analyzer.environment.JarClasses;
import dev.eoslint.analyzer.pipeline.FlowDialect;
import dev.eoslint.analyzer.pipeline.suspect.ChainLosses;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The frameworks and libraries that eoslint understands. */
final class Dialects {
  private Dialects() {}

  /** Returns the dialects. If two of them model the same call, the earlier one decides. */
  static List<Dialect> builtIn(Supplier<Catalogue> effects) {
    return List.of(
        new TimingDialect(),
        new StreamsDialect(),
        new KafkaDialect(),
        new CloudStreamDialect(),
        new ReactorKafkaDialect(ChainLosses::of),
        new SpringDialect(),
        new MutinyDialect(),
        new SmallRyeDialect(),
        new MicronautDialect(),
        new InjectDialect(),
        new CallbackDialect(),
        new TopicDialect(),
        new TypesafeDialect(),
        new BindingDialect(),
        new EffectDialect(effects),
        new FlinkDialect(),
        new ConnectDialect(),
        new DeliveryDialect(),
        new FlowDialect(effects),
        new HandlerDialect(),
        new VersionDialect(),
        new EvidentDialect(),
        new SettingsDialect());
  }

  static Triggers triggers(List<Dialect> dialects) {
    return Triggers.union(dialects.stream().map(Dialect::triggers).toList());
  }

  /** Returns the parts that a framework configures separately; none for an ordinary module. */
  static List<ModulePart> partsOf(JavaProject project, Supplier<ModuleContext> module) {
    return SeparateContexts.partsOf(project, module);
  }

  /** Returns the statements that the mapper files of a project give each method. */
  static Function<MethodSymbol, List<String>> mappedStatements(JavaProject project) {
    MapperFiles files = new MapperFiles(project);
    return method ->
        files
            .statement(method.owner().qualifiedName(), method.declaration().name())
            .map(MappedStatement::texts)
            .orElse(List.of());
  }

  /** Returns which classes in the jars of a module its framework registers. */
  static JarClasses jarClasses(ModuleContext module) {
    return new ComponentScan(module);
  }
}
