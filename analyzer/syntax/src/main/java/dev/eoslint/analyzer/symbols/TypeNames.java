package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds what a type name means (JLS 6.4 and 6.5), as far as sources and imports say.
 *
 * <p>A name behind an on-demand import means a project type of that package, or a library type that
 * the catalogues or the build know; anything else stays as written.
 */
record TypeNames(JavaProject project) {

  private static final Set<String> PRIMITIVES =
      Set.of("boolean", "byte", "char", "short", "int", "long", "float", "double", "void", "var");

  private static final Set<String> JAVA_LANG =
      DataTable.set(TypeNames.class, "implicit-imports.txt", "java-lang");

  JavaType resolve(TypeName written, TypeSymbol from) {
    List<JavaType> arguments = new ArrayList<>();
    for (TypeName argument : written.arguments()) {
      arguments.add(resolve(argument, from));
    }
    return build(written, arguments, from.resolveName(written.name()));
  }

  JavaType resolveHeader(TypeName written, TypeSymbol from) {
    Optional<JavaType> type =
        from.outer()
            .flatMap(outer -> resolveName(written.name(), outer))
            .or(() -> resolveInFile(written.name(), from.file()))
            .or(() -> outlined(written.name(), from.file()));
    return build(
        written,
        written.arguments().stream().map(argument -> resolveHeader(argument, from)).toList(),
        type);
  }

  private static JavaType build(
      TypeName written, List<JavaType> arguments, Optional<JavaType> found) {
    return found
        .orElseGet(() -> JavaType.library(written.name()))
        .withArguments(arguments)
        .withArrayDepth(written.arrayDepth());
  }

  Optional<JavaType> resolveName(String written, TypeSymbol from) {
    if (PRIMITIVES.contains(written)) {
      return Optional.of(JavaType.library(written));
    }
    int dot = written.indexOf('.');
    if (dot < 0) {
      return resolveSimple(written, from);
    }
    return resolveSimple(written.substring(0, dot), from)
        .flatMap(first -> nested(first, written.substring(dot + 1)))
        .or(() -> qualified(written, from.file()));
  }

  private Optional<JavaType> resolveSimple(String name, TypeSymbol from) {
    for (TypeSymbol type = from; type != null; type = type.outer().orElse(null)) {
      if (type.declaration().typeParameters().contains(name)) {
        return Optional.empty();
      }
      if (type.declaration().name().equals(name)) {
        return Optional.of(JavaType.of(type));
      }
      Optional<TypeSymbol> member = type.memberType(name);
      if (member.isPresent()) {
        return member.map(JavaType::of);
      }
    }
    return resolveInFile(name, from.file())
        .or(() -> inheritedFromLibrary(name, from))
        .or(() -> local(name, from))
        .or(() -> outlined(name, from.file()));
  }

  /** A name that several methods of a class give to a local type stays unresolved. */
  private Optional<JavaType> local(String name, TypeSymbol from) {
    if (name.isEmpty() || !Character.isUpperCase(name.charAt(0))) {
      return Optional.empty();
    }
    List<TypeDeclaration> found =
        Stream.concat(
                from.declaration().methods().stream().flatMap(method -> method.body().stream()),
                from.declaration().initialValues())
            .flatMap(body -> from.localTypesIn(body).stream())
            .filter(type -> type.name().equals(name))
            .toList();
    return found.size() == 1
        ? Optional.of(JavaType.of(from.inner(found.get(0))))
        : from.outer().flatMap(outer -> local(name, outer));
  }

  /** Returns a type that a library super type declares, which a class knows by its simple name. */
  private Optional<JavaType> inheritedFromLibrary(String name, TypeSymbol from) {
    return from.enclosing()
        .flatMap(type -> type.superTypes().stream())
        .filter(parent ->
            project.isKnownLibraryType(parent.name() + "." + name) && parent.symbol().isEmpty())
        .findFirst()
        .map(parent -> JavaType.library(parent.name() + "." + name));
  }

  private Optional<JavaType> resolveInFile(String written, JavaFile file) {
    int dot = written.indexOf('.');
    if (dot >= 0) {
      return resolveInFile(written.substring(0, dot), file)
          .flatMap(first -> nested(first, written.substring(dot + 1)))
          .or(() -> qualified(written, file));
    }
    for (TypeDeclaration type : file.types()) {
      if (type.name().equals(written)) {
        return Optional.of(
            project.isOutline(file)
                ? project.outside(qualify(file.packageName(), written))
                : JavaType.of(project.topLevel(file, type)));
      }
    }
    return imported(written, file)
        .or(() -> inPackage(written, file))
        .or(() -> importedOnDemand(written, file))
        .or(() -> javaLang(written))
        .or(() -> project.inFileOfOtherName(written, file).map(JavaType::of));
  }

  private Optional<JavaType> outlined(String name, JavaFile file) {
    if (name.length() < 2 || !Character.isUpperCase(name.charAt(0))) {
      return Optional.empty();
    }
    return Stream.concat(
            Stream.of(file.packageName()),
            file.imports().stream()
                .filter(each -> each.onDemand() && !each.isStatic())
                .map(JavaFile.Import::name))
        .map(owner -> project.outside(qualify(owner, name)))
        .filter(type -> type.declaration().isPresent())
        .findFirst();
  }

  private Optional<JavaType> inPackage(String name, JavaFile file) {
    return project.hasFileOf(file.packageName(), name)
        ? Optional.of(project.named(qualify(file.packageName(), name), file))
        : Optional.empty();
  }

  private Optional<JavaType> imported(String name, JavaFile file) {
    for (JavaFile.Import declared : file.imports()) {
      if (!declared.onDemand() && declared.endsIn(name)) {
        if (declared.isStatic()) {
          return projectType(declared.name(), file);
        }
        return Optional.of(project.named(declared.name(), file));
      }
    }
    return Optional.empty();
  }

  private Optional<JavaType> importedOnDemand(String name, JavaFile file) {
    for (JavaFile.Import declared : file.imports()) {
      if (declared.onDemand()) {
        String qualified = declared.name() + "." + name;
        Optional<JavaType> found = qualified(qualified, file);
        if (found.isPresent()
            && (found.get().symbol().isPresent() || project.isKnownLibraryType(qualified))) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<JavaType> nested(JavaType outer, String rest) {
    int dot = rest.indexOf('.');
    String first = dot < 0 ? rest : rest.substring(0, dot);
    Optional<JavaType> member =
        outer.symbol().isPresent()
            ? outer.symbol().get().memberType(first).map(JavaType::of)
            : Optional.of(project.outside(outer.name() + "." + first));
    return dot < 0 ? member : member.flatMap(found -> nested(found, rest.substring(dot + 1)));
  }

  /** A dotted name whose first part is no type is a qualified name. */
  private Optional<JavaType> qualified(String name, JavaFile file) {
    Optional<JavaType> declared = projectType(name, file);
    if (declared.isPresent()) {
      return declared;
    }
    boolean looksQualified = name.indexOf('.') > 0 && Character.isLowerCase(name.charAt(0));
    return looksQualified ? Optional.of(project.outside(name)) : Optional.empty();
  }

  private Optional<JavaType> projectType(String qualifiedName, JavaFile file) {
    return project.type(qualifiedName, file).map(JavaType::of);
  }

  private static Optional<JavaType> javaLang(String name) {
    return JAVA_LANG.contains(name)
        ? Optional.of(JavaType.library("java.lang." + name))
        : Optional.empty();
  }

  private static String qualify(String packageName, String name) {
    return packageName.isEmpty() ? name : packageName + "." + name;
  }
}
