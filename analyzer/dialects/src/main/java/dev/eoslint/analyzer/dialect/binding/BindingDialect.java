package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Settings classes and maps that a library fills from a file or from the command line. */
public final class BindingDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    BoundFiles files = new BoundFiles(module.configurations());
    CommandLineOptions options = new CommandLineOptions(module.configurations());
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return List.of(
            new MapperSemantics(files),
            new ConfigNames(module.keys()),
            new SettingsInterfaces(module.configurations()),
            options);
      }

      @Override
      public List<FrameworkModel> frameworks() {
        return List.of(new DropwizardModel(files), options);
      }
    };
  }

  /** Dropwizard binds the file that the command line names, and passes it to the application. */
  private record DropwizardModel(BoundFiles files) implements FrameworkModel {
    private static final Set<String> CONFIGURATIONS =
        Set.of("io.dropwizard.Configuration", "io.dropwizard.core.Configuration");

    @Override
    public Optional<AbstractValue> inject(
        Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
      String name = variable.type().simpleName();
      // Resolving the type of every variable would parse files that do not matter.
      if (!name.contains("Config") && !name.endsWith("Settings")) {
        return Optional.empty();
      }
      Execution at = new Execution(state, frame, engine).atStartup();
      return owner
          .resolve(variable.type())
          .symbol()
          .filter(type -> type.superTypeNames().stream().anyMatch(CONFIGURATIONS::contains))
          .flatMap(type ->
              files
                  .onlyOneFor(type)
                  .map(root ->
                      at.singleton(
                          type.qualifiedName(),
                          () ->
                              new ObjectBinder(at, type.declaration().nameSite())
                                  .value(JavaType.of(type), root))));
    }
  }
}
