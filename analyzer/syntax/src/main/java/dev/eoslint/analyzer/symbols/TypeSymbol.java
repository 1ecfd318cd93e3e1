package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A type that is declared in the analysed tree, or an outline of another. Two symbols are equal if
 * they are the same.
 */
public final class TypeSymbol {

  private final JavaProject project;
  private final JavaFile file;
  private final Optional<TypeSymbol> outer;
  private final TypeDeclaration declaration;
  private final String qualifiedName;
  private final boolean outline;
  private final Map<String, Optional<JavaType>> resolvedNames = new HashMap<>();
  private final Map<String, Optional<FieldSymbol>> fields = new HashMap<>();
  private final Map<Signature, List<MethodSymbol>> methods = new HashMap<>();
  private final IdentityHashMap<TypeName, JavaType> resolvedTypes = new IdentityHashMap<>();
  private final Map<Site, List<TypeDeclaration>> localTypes = new HashMap<>();
  private Optional<List<JavaType>> superTypes = Optional.empty();

  /** Whether the search for the super types has ended; until then, there seem to be none. */
  private boolean resolved;

  private @Nullable List<TypeSymbol> lineage;

  private record Signature(String name, int arguments) {}

  TypeSymbol(
      JavaProject project, JavaFile file, Optional<TypeSymbol> outer, TypeDeclaration declaration) {
    this(project, file, outer, declaration, outer.isPresent() && outer.get().outline);
  }

  private TypeSymbol(
      JavaProject project,
      JavaFile file,
      Optional<TypeSymbol> outer,
      TypeDeclaration declaration,
      boolean outline) {
    this.outline = outline;
    this.project = project;
    this.file = file;
    this.outer = outer;
    this.declaration = declaration;
    this.qualifiedName = qualify(file, outer, declaration);
  }

  static TypeSymbol outline(JavaProject project, JavaFile file, TypeDeclaration declaration) {
    return new TypeSymbol(project, file, Optional.empty(), declaration, /* outline= */ true);
  }

  /** Returns whether it is one of the {@link Outlines}, whose code never runs. */
  public boolean isOutline() {
    return outline;
  }

  private static String qualify(
      JavaFile file, Optional<TypeSymbol> outer, TypeDeclaration declaration) {
    String name =
        declaration.name().isEmpty()
            ? "(anonymous at line " + declaration.site().startLine() + ")"
            : declaration.name();
    String prefix = outer.map(TypeSymbol::qualifiedName).orElse(file.packageName());
    return prefix.isEmpty() ? name : prefix + "." + name;
  }

  /** Returns the file that declares it. */
  public JavaFile file() {
    return file;
  }

  /** Returns the type around it. */
  public Optional<TypeSymbol> outer() {
    return outer;
  }

  /** Returns this type and those around it, innermost first. */
  public Stream<TypeSymbol> enclosing() {
    return Stream.concat(Stream.of(this), outer.stream().flatMap(TypeSymbol::enclosing));
  }

  /**
   * Returns the types whose member a simple name may mean in here: those around it, and then those
   * of static imports.
   */
  public Stream<TypeSymbol> ownersOf(String member) {
    return Stream.concat(
        enclosing(),
        file.imports().stream()
            .filter(each -> each.mayImportMember(member))
            .sorted(Comparator.comparing(JavaFile.Import::onDemand))
            .flatMap(each -> named(each.memberOwner()).symbol().stream()));
  }

  /** Returns this type, and then the anonymous classes in its code. */
  public Stream<TypeSymbol> withAnonymous() {
    return Stream.concat(
        Stream.of(this),
        find(Expression.Creation.class).flatMap(made -> made.body().stream()).map(this::inner));
  }

  /** Returns its file, unless the project's searches leave that out. */
  public Optional<SourceFile> source() {
    return project.sources().file(file.path());
  }

  /** Returns the text of its {@link #source} without comments, or else an empty one. */
  public String fileText() {
    return source().map(project::contentOf).orElse("");
  }

  /** Returns whether it is declared in a block or an expression. */
  public boolean isLocal() {
    return outer
        .filter(around ->
            around.declaration.memberTypes().stream()
                .noneMatch(member -> member.site().equals(declaration.site())))
        .isPresent();
  }

  /** Returns the declaration. */
  public TypeDeclaration declaration() {
    return declaration;
  }

  /** Returns the statements, expressions or local variables of one form in all its code. */
  public <T> Stream<T> find(Class<T> form) {
    return TreeWalk.find(form, declaration);
  }

  public boolean isInterface() {
    return declaration.kind() == TypeDeclaration.Kind.INTERFACE;
  }

  public boolean isConcreteClass() {
    return declaration.kind() == TypeDeclaration.Kind.CLASS
        && !declaration.modifiers().contains("abstract");
  }

  /** Returns its own methods and constructors, without inherited ones. */
  public Stream<MethodSymbol> declaredMethods() {
    return declaredMethods(any -> true);
  }

  public Stream<MethodSymbol> declaredMethods(Predicate<Method> wanted) {
    return declaration.methods().stream().filter(wanted).map(it -> new MethodSymbol(this, it));
  }

  /** Returns the methods and constructors of its {@link #lineage}, nearest first. */
  public Stream<MethodSymbol> allMethods() {
    return lineage().stream().flatMap(TypeSymbol::declaredMethods);
  }

  /** Returns its own fields, without inherited ones. */
  public Stream<FieldSymbol> declaredFields() {
    return declaration.fields().stream().map(field -> new FieldSymbol(this, field));
  }

  /** Returns what it and its ancestors in the sources extend or implement. */
  public Stream<JavaType> allSuperTypes() {
    return lineage().stream().flatMap(type -> type.superTypes().stream());
  }

  /** Returns the canonical name; anonymous classes are called after their line. */
  public String qualifiedName() {
    return qualifiedName;
  }

  /** Returns a short name for people. */
  public String displayName() {
    return declaration.name().isEmpty()
        ? declaration.extended().get(0).simpleName()
        : declaration.name();
  }

  /** Returns a symbol for a class declared inside a method or expression of this type. */
  public TypeSymbol inner(TypeDeclaration local) {
    return project.local(file, this, local);
  }

  /** Returns the named types that a body or an initial value of this type declares. */
  List<TypeDeclaration> localTypesIn(Statement code) {
    return localTypes.computeIfAbsent(
        code.site(),
        first ->
            TreeWalk.find(Statement.LocalType.class, code)
                .map(Statement.LocalType::declaration)
                .toList());
  }

  /** Returns what {@code written} means inside this type. */
  public JavaType resolve(TypeName written) {
    return resolvedTypes.computeIfAbsent(written, name -> project.names().resolve(name, this));
  }

  /** Returns what the simple or qualified name {@code written} means as a type in here, if any. */
  public Optional<JavaType> resolveName(String written) {
    Optional<JavaType> known = resolvedNames.get(written);
    if (known == null) {
      known = project.names().resolveName(written, this);
      resolvedNames.put(written, known);
    }
    return known;
  }

  /** Returns the qualified names of annotations that are written in this type, where known. */
  public Stream<String> annotationTypes(List<Annotation> annotations) {
    return annotations.stream()
        .flatMap(each -> resolveName(each.name()).stream())
        .map(JavaType::name);
  }

  /** Returns the type that a canonical name means in here: of the project, or of a library. */
  public JavaType named(String canonicalName) {
    return project.named(canonicalName, file);
  }

  /** Returns the declared super types, library types included. */
  public List<JavaType> superTypes() {
    if (superTypes.isEmpty()) {
      // A type that is its own super type in broken code must not ask for ever.
      superTypes = Optional.of(List.of());
      superTypes =
          Optional.of(
              Stream.concat(declaration.extended().stream(), declaration.implemented().stream())
                  .map(this::resolveOutside)
                  .toList());
      resolved = true;
    }
    return superTypes.get();
  }

  /** A super type is looked up outside of the body, where inherited members do not count. */
  private JavaType resolveOutside(TypeName name) {
    return project.names().resolveHeader(name, this);
  }

  /** Returns this type and all its project super types, nearest first. */
  public List<TypeSymbol> lineage() {
    if (lineage != null) {
      return lineage;
    }
    Set<TypeSymbol> seen = new LinkedHashSet<>();
    collectLineage(seen);
    List<TypeSymbol> found = List.copyOf(seen);
    if (found.stream().allMatch(type -> type.resolved)) {
      lineage = found;
    }
    return found;
  }

  /** Returns its {@link #lineage} together with the outlines of its other super types. */
  public List<TypeSymbol> ancestry() {
    List<TypeSymbol> found = new ArrayList<>(List.of(this));
    for (int index = 0; index < found.size(); index++) {
      for (JavaType parent : found.get(index).superTypes()) {
        parent.declaration().filter(type -> !found.contains(type)).ifPresent(found::add);
      }
    }
    return List.copyOf(found);
  }

  /** As {@link #methods}, in all its {@link #ancestry}. */
  public List<MethodSymbol> methodsInAncestry(String name, int count) {
    return ancestry().stream()
        .flatMap(owner ->
            owner.declaration.methods(name, count).stream()
                .map(method -> new MethodSymbol(owner, method)))
        .toList();
  }

  private void collectLineage(Set<TypeSymbol> seen) {
    if (!seen.add(this)) {
      return;
    }
    for (JavaType type : superTypes()) {
      type.symbol().ifPresent(symbol -> symbol.collectLineage(seen));
    }
  }

  /** Returns the names of all super types that can be seen, library types included. */
  public Set<String> superTypeNames() {
    Set<String> names = new LinkedHashSet<>();
    for (TypeSymbol symbol : lineage()) {
      symbol.superTypes().forEach(type -> names.add(type.name()));
    }
    return names;
  }

  /** Returns the declared super class if it is in the project. */
  public Optional<TypeSymbol> superClass() {
    if (declaration.kind() != TypeDeclaration.Kind.CLASS || declaration.extended().isEmpty()) {
      return Optional.empty();
    }
    // In broken code a type can be its own super class over some steps.
    return resolveOutside(declaration.extended().get(0))
        .symbol()
        .filter(parent -> !parent.lineage().contains(this));
  }

  /** A field and the type that declares it. */
  public record FieldSymbol(TypeSymbol owner, Variable declaration) implements VariableSymbol {

    /** Symbols of the same declaration are equal; its whole tree need not be compared for that. */
    @SuppressWarnings("ReferenceEquality") // identity is the point, see above
    @Override
    public boolean equals(Object other) {
      return other instanceof FieldSymbol symbol && declaration == symbol.declaration;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(declaration);
    }
  }

  /** Returns the field that {@code name} means here: of this type or of an enclosing one. */
  public Optional<FieldSymbol> fieldInScope(String name) {
    return field(name).or(() -> outer().flatMap(type -> type.fieldInScope(name)));
  }

  /** Returns the field called {@code name} of this type or of a project super type. */
  public Optional<FieldSymbol> field(String name) {
    return fields.computeIfAbsent(name, this::findField);
  }

  private Optional<FieldSymbol> findField(String name) {
    // An enum constant hides the field of an interface, and has no symbol itself.
    if (hasEnumConstant(name)) {
      return Optional.empty();
    }
    for (TypeSymbol symbol : lineage()) {
      Optional<Variable> field = symbol.declaration.field(name);
      if (field.isPresent()) {
        return Optional.of(new FieldSymbol(symbol, field.get()));
      }
    }
    return Optional.empty();
  }

  /** Returns whether {@code name} is a constant of this enum. */
  public boolean hasEnumConstant(String name) {
    return declaration.kind() == TypeDeclaration.Kind.ENUM
        && declaration.enumConstants().stream().anyMatch(entry -> entry.name().equals(name));
  }

  /**
   * Returns the methods called {@code name} that take {@code count} arguments, of this type and its
   * project super types, nearest first.
   */
  public List<MethodSymbol> methods(String name, int count) {
    return methods.computeIfAbsent(new Signature(name, count), unknown -> findMethods(name, count));
  }

  private List<MethodSymbol> findMethods(String name, int count) {
    if (name.startsWith(Expression.Call.COMPONENT)) {
      return declaration.recordComponents().stream()
          .skip(Integer.parseInt(name.substring(Expression.Call.COMPONENT.length())))
          .limit(1)
          .flatMap(component -> findMethods(component.name(), 0).stream())
          .toList();
    }
    List<MethodSymbol> found = new ArrayList<>();
    for (TypeSymbol symbol : lineage()) {
      for (Method method : symbol.declaration.methods(name, count)) {
        found.add(new MethodSymbol(symbol, method));
      }
    }
    return List.copyOf(found);
  }

  /** Returns the member types by this simple name, of this type or its project super types. */
  public Optional<TypeSymbol> memberType(String simpleName) {
    for (TypeSymbol symbol : lineage()) {
      for (TypeDeclaration member : symbol.declaration.memberTypes()) {
        if (member.name().equals(simpleName)) {
          return Optional.of(project.member(symbol, member));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the project this type belongs to. */
  public JavaProject project() {
    return project;
  }

  /** Returns whether a call of {@code method} on this type can run no override of the project. */
  public boolean runsOnly(MethodSymbol method) {
    Method declared = method.declaration();
    return declared.body().isPresent()
        && (!Collections.disjoint(declared.modifiers(), Set.of("private", "static", "final"))
            || project
                .subtypesOf(this)
                .allMatch(heir ->
                    heir.declaration()
                        .methods(declared.name(), declared.parameters().size())
                        .isEmpty()));
  }

  /**
   * Returns whether only this class and its subclasses in the project use a protected member. No
   * other package can extend a base class that is not public.
   */
  public boolean keepsInFamily(String member) {
    List<TypeSymbol> heirs = project.subtypesOf(this).toList();
    return !isConcreteClass()
        && !declaration.modifiers().contains("public")
        && possibleUsersOf(member)
            .map(MethodSymbol::owner)
            .allMatch(user -> user.equals(this) || heirs.contains(user));
  }

  /** Returns the methods that may use its member {@code name}, by the files that mention it. */
  public Stream<MethodSymbol> possibleUsersOf(String name) {
    return filesMentioning(name)
        .flatMap(source -> project.typesIn(source).stream())
        .flatMap(TypeSymbol::declaredMethods)
        .filter(user -> user.declaration().body().isPresent());
  }

  /** Returns its own file, and unless the member is private, the others that may use it. */
  public List<SourceFile> filesThatMayUse(String member, Set<String> modifiers) {
    return Stream.concat(
            source().stream(),
            modifiers.contains("private") ? Stream.empty() : filesMentioning(member))
        .distinct()
        .toList();
  }

  private Stream<SourceFile> filesMentioning(String member) {
    return lineage().stream()
        .map(it ->
            project.filesReferringTo(it, project.sources().perhapsContaining(List.of(member))))
        .flatMap(List::stream)
        .distinct()
        .filter(source -> !source.test());
  }

  @Override
  public String toString() {
    return qualifiedName;
  }
}
