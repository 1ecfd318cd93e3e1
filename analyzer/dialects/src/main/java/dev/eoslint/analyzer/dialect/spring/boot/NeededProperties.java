package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.NeededProperty;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;

/** Finds the properties under {@code spring.kafka} that code or another property reads. */
public record NeededProperties(ModuleContext module) {
  private static final String ROOT = "spring.kafka";

  /** Adds them to the facts. */
  public void report() {
    for (SpringProperties view : module.configurations().springEnvironment().views()) {
      List<SpringProperty> ofKafka = view.under(ROOT);
      List<SpringProperty> all = ofKafka.isEmpty() ? List.of() : view.all();
      for (SpringProperty property : ofKafka) {
        readerInCode(property)
            .or(() -> readerAmong(all, property))
            .ifPresent(file -> module.facts().see(new NeededProperty(property.site(), file)));
      }
    }
  }

  private Optional<String> readerInCode(SpringProperty property) {
    JavaProject project = module.project();
    return project.filesContaining(ROOT).stream()
        .filter(file -> !file.isInLibrary() && reads(project.contentOf(file), property.key()))
        .map(SourceFile::path)
        .findFirst();
  }

  /** Returns whether code names a property, or binds a prefix of it and has a member for it. */
  private static boolean reads(String code, String key) {
    String name = Words.joined(ROOT + "." + key);
    String member = Words.joined(Words.afterLastDot(key));
    boolean binds = code.contains("ConfigurationProperties") && Words.joined(code).contains(member);
    return LibraryName.BOOT_PROPERTY_IN_CODE
        .partsOf(code)
        .map(Words::joined)
        .anyMatch(written -> name.equals(written) || (binds && name.startsWith(written)));
  }

  /** Returns the file of another property whose placeholder takes this one's value. */
  private static Optional<String> readerAmong(List<SpringProperty> all, SpringProperty property) {
    return all.stream()
        .filter(other -> !other.site().equals(property.site()))
        .filter(other -> other.value().origins().stream().anyMatch(property.site()::contains))
        .map(other -> other.site().file())
        .findFirst();
  }
}
