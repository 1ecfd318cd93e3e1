package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.StreamsCode;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Map;

/** Kafka Streams. */
public final class StreamsDialect implements Dialect {
  @Override
  public Triggers triggers() {
    return Triggers.listed("streams");
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(module, new StreamsSemantics(module, new TopologyFlows(module)));
  }

  private record Session(ModuleContext module, StreamsSemantics streams) implements DialectSession {

    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(streams);
    }

    @Override
    public void finish() {
      if (!StreamsCode.mayBeIn(module.project())) {
        return;
      }
      Map<SourceFile, ConfigFile> files = module.configurations().standaloneFiles();
      files.forEach((file, content) -> StreamsFiles.read(file, content, module.facts()));
      QuarkusStreams.read(files, module);
    }

    @Override
    public void conclude() {
      streams.conclude();
    }
  }
}
