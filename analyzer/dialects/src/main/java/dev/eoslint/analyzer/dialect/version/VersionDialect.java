package dev.eoslint.analyzer.dialect.version;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.version.UnsupportedVersion;

/**
 * States in each verdict that a release outside the supported range is taken for the nearest one.
 * Few releases change how offsets are committed, so this is an assumption and opens no verdict.
 */
public final class VersionDialect implements Dialect {

  @Override
  public DialectSession open(ModuleContext module) {
    return new DialectSession() {
      @Override
      public void conclude() {
        ApplicationModule main = module.unit().main();
        for (UnsupportedVersion found :
            module.modules().dependenciesOf(main).unsupported(main, module.versions())) {
          String text = "%s behaves like the nearest supported release.".formatted(found.release());
          module.facts().flows().all().forEach(flow -> flow.assumes(flow.entry(), text));
        }
      }
    };
  }
}
