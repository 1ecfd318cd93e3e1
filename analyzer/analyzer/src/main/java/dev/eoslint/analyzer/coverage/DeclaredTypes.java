package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Resolves the names of types. Unlike the engine's symbols, it opens only files that mention Kafka:
 * no other file can declare a member as a client.
 */
record DeclaredTypes(SourceTree sources, Frontend frontend) {

  /** A type as a file writes it. */
  record Written(TypeName name, JavaFile file) {

    /** Returns the last type argument, which is what a collection, map or supplier holds. */
    Optional<Written> content() {
      return name.arguments().stream()
          .reduce((earlier, later) -> later)
          .map(last -> new Written(last, file));
    }
  }

  /** A type of the project. */
  record Declared(TypeDeclaration declaration, JavaFile file) {

    Stream<Written> superTypes() {
      return Stream.concat(declaration.extended().stream(), declaration.implemented().stream())
          .map(name -> new Written(name, file));
    }
  }

  /** Returns the qualified names that {@code written} can have in a file. */
  static List<String> meanings(String written, JavaFile file) {
    if (written.contains(".")) {
      return List.of(written);
    }
    List<String> names = new ArrayList<>();
    names.add(file.packageName().isEmpty() ? written : file.packageName() + "." + written);
    for (JavaFile.Import imported : file.imports()) {
      if (imported.onDemand()) {
        names.add(imported.name() + "." + written);
      } else if (imported.endsIn(written)) {
        return List.of(imported.name());
      }
    }
    return names;
  }

  /** Returns the type of the table that a name means. A type of the project hides an import. */
  Optional<String> listed(String written, JavaFile file) {
    List<String> meanings = meanings(written, file);
    return meanings.stream()
        .filter(EndpointTable::hasType)
        .findFirst()
        .filter(type -> inFile(written, file).isEmpty())
        .filter(type -> filesOf(meanings.subList(0, 1)).findAny().isEmpty());
  }

  /** Returns the type of the table that {@code type} is or extends. */
  Optional<String> listed(Written type) {
    return listed(type.name().name(), type.file())
        .or(() -> declared(type).flatMap(this::listedAbove));
  }

  Optional<String> listedAbove(Declared type) {
    return lineage(type).stream()
        .flatMap(Declared::superTypes)
        .flatMap(above -> listed(above.name().name(), above.file()).stream())
        .findFirst();
  }

  Optional<Declared> declared(Written type) {
    String simpleName = type.name().simpleName();
    return inFile(type.name().name(), type.file())
        .or(
            () ->
                filesOf(meanings(type.name().name(), type.file()))
                    .filter(SourceFile::matters)
                    .flatMap(file -> inFile(simpleName, frontend.parse(file)).stream())
                    .findFirst());
  }

  /** Returns {@code type} and its super types, nearest first. */
  List<Declared> lineage(Declared type) {
    List<Declared> found = new ArrayList<>(List.of(type));
    Set<Site> seen = new HashSet<>(Set.of(type.declaration().site()));
    for (int index = 0; index < found.size(); index++) {
      for (Written above : found.get(index).superTypes().toList()) {
        declared(above).filter(each -> seen.add(each.declaration().site())).ifPresent(found::add);
      }
    }
    return found;
  }

  private Stream<SourceFile> filesOf(List<String> qualifiedNames) {
    return qualifiedNames.stream()
        .flatMap(
            name -> {
              int dot = name.lastIndexOf('.');
              String packageName = name.substring(0, Math.max(dot, 0));
              return sources.javaFilesNamed(name.substring(dot + 1)).stream()
                  .filter(file -> frontend.declarations(file).packageName().equals(packageName));
            });
  }

  private static Optional<Declared> inFile(String name, JavaFile file) {
    return file.types().stream()
        .flatMap(DeclaredTypes::withMembers)
        .filter(type -> type.name().equals(name))
        .findFirst()
        .map(type -> new Declared(type, file));
  }

  static Stream<TypeDeclaration> withMembers(TypeDeclaration type) {
    return Stream.concat(
        Stream.of(type), type.memberTypes().stream().flatMap(DeclaredTypes::withMembers));
  }
}
