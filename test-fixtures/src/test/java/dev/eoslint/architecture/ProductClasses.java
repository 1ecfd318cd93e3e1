package dev.eoslint.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.core.importer.Locations;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The classes of all modules of the linter, which are too many to import for each test class. */
public final class ProductClasses {
  public static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("/dev/eoslint/drills/"))
          .importLocations(locations());

  private ProductClasses() {}

  /**
   * Takes the analyzer and the rules as the compiler has left them. In their desugared jars,
   * ArchUnit cannot tell which method a lambda belongs to, and would skip the calls in it.
   */
  private static List<Location> locations() {
    return Stream.concat(
            Stream.concat(Layers.NAMES.stream().map("../analyzer/"::concat), Stream.of("../rules"))
                .map(module -> Path.of(module, "target/classes"))
                .map(classes -> Location.of(classes.toAbsolutePath().normalize())),
            Locations.ofPackage("dev.eoslint").stream()
                .filter(location ->
                    Stream.concat(Layers.NAMES.stream(), Stream.of("rules"))
                        .noneMatch(module -> location.contains("/eoslint-" + module + "-"))))
        .toList();
  }
}
