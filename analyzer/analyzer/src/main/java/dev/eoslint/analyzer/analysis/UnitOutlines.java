package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.library.ClassOutline;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.library.MessageSchema;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.Outlines;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the outlines of types in the jars, the schemas and the generated files of a unit. */
final class UnitOutlines implements Outlines {
  private static final Derivation.Summary<MessageSchema> SCHEMA =
      (file, text) -> MessageSchema.read(text.withoutComments().content());

  private final ClassPath classPath;
  private final GeneratedSources generated;
  private final Deferred<List<MessageSchema>> schemas;

  UnitOutlines(SourceTree sources, ClassPath classPath, GeneratedSources generated) {
    this.classPath = classPath;
    this.generated = generated;
    this.schemas =
        new Deferred<>(() ->
            sources.files(FileKind.MESSAGE_SCHEMA).stream()
                .map(file -> sources.derived(file, SCHEMA))
                .toList());
  }

  /** A schema comes before its generated class, which may be stale or not there yet. */
  @Override
  public Optional<JavaFile> declaring(Outlines.Origin origin, String name) {
    return origin == Outlines.Origin.JAR
        ? classPath.outlineOf(name).map(outline -> fileOf(name, outline))
        : schemas.get().stream()
            .flatMap(schema -> schema.outlineOf(name).stream())
            .findFirst()
            .map(outline -> fileOf(name, outline))
            .or(() -> generated.declaring(name));
  }

  private static JavaFile fileOf(String name, ClassOutline outline) {
    int dot = name.lastIndexOf('.');
    Site site = Site.startOf(name + ".class");
    TypeDeclaration type =
        new TypeDeclaration(
            site,
            site,
            outline.isInterface() ? TypeDeclaration.Kind.INTERFACE : TypeDeclaration.Kind.CLASS,
            name.substring(dot + 1),
            outline.typeParameters(),
            List.of(),
            outline.parents().stream().map(parent -> written(parent, site)).toList(),
            outline.fields().stream()
                .map(field ->
                    new Variable(
                        site,
                        field.name(),
                        written(field.type(), site),
                        Optional.empty(),
                        Set.of(),
                        annotationsOf(field, site)))
                .toList(),
            outline.methods().stream().map(method -> method(method, site)).toList(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Set.of(),
            List.of());
    return new JavaFile(site.file(), name.substring(0, dot), List.of(), List.of(type));
  }

  private static Method method(ClassOutline.Member method, Site site) {
    List<Variable> parameters =
        method.parameters().stream()
            .map(type ->
                new Variable(site, "", written(type, site), Optional.empty(), Set.of(), List.of()))
            .toList();
    return new Method(
        site,
        site,
        method.name(),
        parameters,
        method.variableArity(),
        written(method.type(), site),
        Optional.empty(),
        Set.of(),
        annotationsOf(method, site));
  }

  private static List<Annotation> annotationsOf(ClassOutline.Member member, Site site) {
    return member.annotations().stream().map(name -> new Annotation(site, name, Map.of())).toList();
  }

  private static TypeName written(ClassOutline.TypeUse type, Site site) {
    return new TypeName(
        site,
        type.name(),
        type.arguments().stream().map(argument -> written(argument, site)).toList(),
        type.arrayDepth());
  }
}
