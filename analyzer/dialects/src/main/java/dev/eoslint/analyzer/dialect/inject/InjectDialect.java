package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.spi.AnnotationRole;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;

/** Jakarta's annotations for injection and life cycle, which all containers honour. */
public final class InjectDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return List.of(new BeanLookups(), new Providers(), new GuiceBinder());
      }

      @Override
      public List<FrameworkModel> frameworks() {
        return List.of(new JakartaModel(), new GuiceSettings(module.project()));
      }
    };
  }

  private static final class JakartaModel implements FrameworkModel {

    @Override
    public boolean manages(TypeSymbol type) {
      return SingletonBeans.contains(type);
    }

    @Override
    public Set<String> annotations(AnnotationRole role) {
      return switch (role) {
        case INJECTED_CONSTRUCTOR -> Set.of("Inject");
        // JUnit's set-up methods play the same part when tests are analysed.
        case INITIALISER -> Set.of("PostConstruct", "Before");
        case PROPERTY -> Set.of();
      };
    }
  }
}
