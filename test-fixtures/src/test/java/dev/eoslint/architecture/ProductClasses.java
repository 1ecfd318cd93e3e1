package dev.eoslint.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.core.importer.Locations;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The classes of all modules, which are too many to import for each test class. */
public final class ProductClasses {
  public static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importLocations(locations());

  private ProductClasses() {}

  /**
   * Takes the analyzer as the compiler has left it. In its desugared jars, ArchUnit cannot tell
   * which method a lambda belongs to, and would skip the calls in it.
   */
  private static List<Location> locations() {
    return Stream.concat(
            Layers.NAMES.stream()
                .map(layer -> Path.of("../analyzer", layer, "target/classes"))
                .map(classes -> Location.of(classes.toAbsolutePath().normalize())),
            Locations.ofPackage("dev.eoslint").stream()
                .filter(
                    location ->
                        Layers.NAMES.stream()
                            .noneMatch(layer -> location.contains("/eoslint-" + layer + "-"))))
        .toList();
  }
}
