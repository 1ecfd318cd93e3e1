package dev.eoslint.prelinker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * Links lambdas and the comparisons of records in a folder of class files.
 *
 * <p>The compiler leaves them to {@code invokedynamic}. A run of the linter meets more than a
 * thousand such calls, most of them once, and spends more time on linking them than on what they
 * do. Programs behave in the same way with and without this step.
 */
public final class Prelinker {

  private static final String SUFFIX = ".class";

  private Prelinker() {}

  /**
   * Links classes in place. Those that are linked already stay as they are.
   *
   * @param arguments one: the folder of the classes, which are compiled for Java 17 or newer
   * @throws IOException when a class cannot be read or written
   */
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    Map<String, ClassNode> left = read(folder);
    for (ClassNode host : List.copyOf(left.values())) {
      if (host.nestHostClass == null) {
        for (ClassNode linked : Nest.link(host, members(host, left))) {
          write(linked, folder.resolve(linked.name + SUFFIX));
          left.remove(linked.name);
        }
      }
    }
    // The compiler knows nothing of the classes of lambdas that are gone from the sources.
    for (String name : left.keySet()) {
      if (name.contains(LambdaClass.MARK)) {
        Files.delete(folder.resolve(name + SUFFIX));
      }
    }
  }

  private static List<ClassNode> members(ClassNode host, Map<String, ClassNode> classes) {
    List<ClassNode> members = new ArrayList<>();
    for (String name : Objects.requireNonNullElse(host.nestMembers, List.<String>of())) {
      members.add(Objects.requireNonNull(classes.get(name), () -> name + " is missing."));
    }
    return members;
  }

  private static Map<String, ClassNode> read(Path folder) throws IOException {
    Map<String, ClassNode> classes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(SUFFIX)).toList()) {
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(file)).accept(type, 0);
        classes.put(type.name, type);
      }
    }
    return classes;
  }

  /** A file that seems changed makes the build compile all that depends on it again. */
  private static void write(ClassNode type, Path file) throws IOException {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    byte[] bytes = writer.toByteArray();
    if (!Files.exists(file) || !Arrays.equals(bytes, Files.readAllBytes(file))) {
      Files.write(file, bytes);
    }
  }
}
