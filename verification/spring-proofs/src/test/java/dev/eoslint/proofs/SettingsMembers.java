package dev.eoslint.proofs;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the public methods of a jar that return settings. It reads class files, since reflection
 * would need every optional dependency.
 */
final class SettingsMembers {
  private static final Pattern RETURNS_SETTINGS =
      Pattern.compile(
          ".*\\)L(java/util/Properties|java/util/\\w*Map<Ljava/lang/String;(Ljava/lang/(String|Object);|\\*)>);");

  private SettingsMembers() {}

  /**
   * Returns the methods that return {@code Properties}, a map of names to values, or a builder of
   * such a map, as {@code Outer.Inner.method(Parameter)}.
   */
  static Set<String> of(Path jar) throws IOException {
    List<MethodModel> methods =
        classes(jar).stream()
            .filter(type -> type.flags().has(AccessFlag.PUBLIC))
            .flatMap(type -> type.methods().stream())
            .filter(method -> method.flags().has(AccessFlag.PUBLIC))
            .filter(method -> !method.flags().has(AccessFlag.SYNTHETIC))
            .toList();
    Set<ClassDesc> builders =
        methods.stream()
            .filter(method -> returnsSettings(method) && method.methodName().equalsString("build"))
            .map(SettingsMembers::owner)
            .collect(toSet());
    return methods.stream()
        .filter(method ->
            returnsSettings(method) || builders.contains(method.methodTypeSymbol().returnType()))
        .map(SettingsMembers::name)
        .collect(toCollection(TreeSet::new));
  }

  private static List<ClassModel> classes(Path jar) throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    try (FileSystem content = FileSystems.newFileSystem(jar);
        Stream<Path> entries = Files.walk(content.getPath("/"))) {
      for (Path entry : entries.filter(each -> each.toString().endsWith(".class")).toList()) {
        classes.add(ClassFile.of().parse(entry));
      }
    }
    return classes;
  }

  private static boolean returnsSettings(MethodModel method) {
    String signature =
        method
            .findAttribute(Attributes.signature())
            .map(generic -> generic.signature().stringValue())
            .orElse(method.methodType().stringValue());
    return RETURNS_SETTINGS.matcher(signature).matches();
  }

  private static ClassDesc owner(MethodModel method) {
    return method.parent().orElseThrow().thisClass().asSymbol();
  }

  private static String name(MethodModel method) {
    return method.methodTypeSymbol().parameterList().stream()
        .map(ClassDesc::displayName)
        .collect(
            joining(
                ",",
                owner(method).displayName() + "." + method.methodName().stringValue() + "(",
                ")"))
        .replace('$', '.');
  }
}
