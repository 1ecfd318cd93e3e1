package dev.eoslint.desugar;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the lambdas and the implicit record methods in a set of class files, and replaces them. */
final class ClassRewriter {
  private static final String SUFFIX = ".class";

  private final Map<String, ClassNode> classes = new TreeMap<>();
  private final Map<String, ClassNode> changed = new TreeMap<>();

  /** The classes for the lambdas of each nest, by its host. */
  private final Map<ClassNode, Map<ClosureClass.Shape, ClosureClass>> closures =
      new LinkedHashMap<>();

  private ClassRewriter() {}

  /** Takes the files of a jar by their paths, and returns the changed and new ones. */
  static Map<String, byte[]> of(Map<String, byte[]> files) {
    ClassRewriter rewriter = new ClassRewriter();
    files.forEach(rewriter::read);
    rewriter.classes.values().forEach(rewriter::rewrite);
    rewriter.closures.forEach((host, ofNest) ->
        ofNest.values().forEach(each -> rewriter.addToNest(host, each.generate(host.version))));
    Map<String, byte[]> result = new TreeMap<>();
    rewriter.changed.forEach((name, type) -> result.put(name + SUFFIX, bytesOf(type)));
    return result;
  }

  private void read(String path, byte[] content) {
    if (path.endsWith(SUFFIX)) {
      ClassNode type = new ClassNode();
      new ClassReader(content).accept(type, 0);
      classes.put(type.name, type);
    }
  }

  /**
   * Numbers the bodies of lambdas, whose long names would stand in two classes. A stack trace still
   * has their lines.
   */
  private static Map<String, String> shortenNames(ClassNode type) {
    Set<String> replaced =
        type.methods.stream()
            .flatMap(method -> Stream.of(method.instructions.toArray()))
            .flatMap(each ->
                each instanceof InvokeDynamicInsnNode site && ClosureClass.canReplace(site)
                    ? Stream.of((Handle) site.bsmArgs[1])
                    : Stream.empty())
            .filter(body -> body.getOwner().equals(type.name))
            .map(Handle::getName)
            .collect(Collectors.toSet());
    Map<String, String> names = new HashMap<>();
    for (MethodNode method : type.methods) {
      if ((method.access & Opcodes.ACC_SYNTHETIC) != 0 && replaced.contains(method.name)) {
        names.put(method.name, "$" + names.size());
        method.name = names.get(method.name);
      }
    }
    return names;
  }

  private void rewrite(ClassNode type) {
    Map<String, String> names = shortenNames(type);
    ClassNode host =
        type.nestHostClass == null
            ? type
            : Objects.requireNonNull(classes.get(type.nestHostClass), type.nestHostClass);
    Map<ClosureClass.Shape, ClosureClass> ofNest =
        closures.computeIfAbsent(host, first -> new LinkedHashMap<>());
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (!(instruction instanceof InvokeDynamicInsnNode site)) {
          continue;
        }
        if (ClosureClass.canReplace(site)) {
          Handle body = (Handle) site.bsmArgs[1];
          if (body.getOwner().equals(type.name) && names.containsKey(body.getName())) {
            site.bsmArgs[1] =
                new Handle(
                    body.getTag(),
                    type.name,
                    names.get(body.getName()),
                    body.getDesc(),
                    body.isInterface());
          }
          ClosureClass shared =
              ofNest.computeIfAbsent(
                  ClosureClass.Shape.of(site),
                  shape -> new ClosureClass(host.name + "$$" + ofNest.size(), shape));
          method.instructions.insert(site, shared.add(site));
          method.instructions.remove(site);
          changed.put(type.name, type);
        } else if (RecordMethod.canReplace(site)) {
          new RecordMethod(method, site).replaceBody();
          changed.put(type.name, type);
        }
      }
    }
  }

  /** The body of a lambda is a private method, which only a nestmate may call. */
  private void addToNest(ClassNode host, ClassNode added) {
    added.visitNestHost(host.name);
    host.visitNestMember(added.name);
    changed.put(host.name, host);
    changed.put(added.name, added);
  }

  /**
   * Returns a class file without the generic signatures of its private methods. No compiler reads
   * them, and leaving them out makes room in the jar for the new classes.
   */
  private static byte[] bytesOf(ClassNode type) {
    type.methods.stream()
        .filter(
            method -> (method.access & Opcodes.ACC_PRIVATE) != 0 && !method.name.equals("<init>"))
        .forEach(method -> method.signature = null);
    type.innerClasses.removeIf(inner -> inner.name.equals("java/lang/invoke/MethodHandles$Lookup"));
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }
}
