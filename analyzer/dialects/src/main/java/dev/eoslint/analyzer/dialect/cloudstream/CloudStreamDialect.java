package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.ProjectText;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;

/** Spring Cloud Stream. Beans, injection and proxies are left to the Spring dialect. */
public final class CloudStreamDialect implements Dialect {

  @Override
  public Triggers triggers() {
    return Triggers.listed("cloud-stream");
  }

  @Override
  public DialectSession open(ModuleContext module) {
    Binders binders = new Binders(module, new ProjectText(module.project()));
    return binders.exist() ? new CloudStreamApplication(module, binders) : DialectSession.of();
  }
}
