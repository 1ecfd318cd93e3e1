package dev.eoslint.analyzer.frontend.java.generated;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the members that the compiler and Lombok generate: accessors, constructors and builders.
 *
 * <p>Source: section 8.10.3 of the Java Language Specification for records; the feature pages of
 * Project Lombok for {@code @Data}, {@code @Value}, {@code @Getter}, {@code @Setter},
 * {@code @Builder}, {@code @FieldNameConstants}, {@code @UtilityClass} and the three constructor
 * annotations. What a class declares itself stays as it is; special forms that are not understood
 * generate nothing.
 */
public final class GeneratedMembers {

  private final LombokNames names;

  /**
   * Creates what adds members to the types of one file.
   *
   * @param imports the imports of the file, which say which annotations are those of Lombok
   */
  public GeneratedMembers(List<JavaFile.Import> imports) {
    this.names = new LombokNames(List.copyOf(imports));
  }

  /** Returns {@code type} with all members that it has at run time; member types are complete. */
  public TypeDeclaration addedTo(TypeDeclaration type) {
    List<TypeDeclaration> memberTypes = new ArrayList<>(type.memberTypes());
    List<Method> methods = new ArrayList<>(type.methods());

    Records.implicitConstructor(type).ifPresent(methods::add);
    methods.addAll(new Constructors(names).of(type));
    methods.addAll(new Accessors(names).of(type));
    for (Builders.Builder builder : new Builders(names).of(type)) {
      memberTypes.removeIf(member -> member.name().equals(builder.type().name()));
      memberTypes.add(builder.type());
      methods.addAll(builder.entryPoints());
    }
    new FieldNames(names)
        .of(type)
        .ifPresent(constants -> {
          memberTypes.removeIf(member -> member.name().equals(constants.name()));
          memberTypes.add(constants);
        });
    List<Variable> fields = type.fields();
    if (names.has(type.annotations(), "UtilityClass")) {
      fields = fields.stream().map(GeneratedMembers::asStatic).toList();
      methods.replaceAll(GeneratedMembers::asStatic);
    }
    return new TypeDeclaration(
        type.site(),
        type.nameSite(),
        type.kind(),
        type.name(),
        type.typeParameters(),
        type.extended(),
        type.implemented(),
        fields,
        methods,
        type.initialisers(),
        type.enumConstants(),
        type.recordComponents(),
        memberTypes,
        type.modifiers(),
        type.annotations());
  }

  private static Variable asStatic(Variable field) {
    return new Variable(
        field.site(),
        field.name(),
        field.type(),
        field.initialiser(),
        withStatic(field.modifiers()),
        field.annotations());
  }

  private static Method asStatic(Method method) {
    return new Method(
        method.site(),
        method.nameSite(),
        method.name(),
        method.parameters(),
        method.variableArity(),
        method.returnType(),
        method.body(),
        withStatic(method.modifiers()),
        method.annotations());
  }

  private static Set<String> withStatic(Set<String> modifiers) {
    return Stream.concat(modifiers.stream(), Stream.of("static"))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the fields that each object has of its own. */
  static List<Variable> instanceFields(TypeDeclaration type) {
    return type.fields().stream().filter(field -> !field.isStatic()).toList();
  }
}
