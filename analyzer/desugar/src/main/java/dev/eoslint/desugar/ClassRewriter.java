package dev.eoslint.desugar;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the lambdas and the implicit record methods in a set of class files, and replaces them. */
final class ClassRewriter {
  private static final String SUFFIX = ".class";

  private final Map<String, ClassNode> classes = new TreeMap<>();
  private final Map<String, ClassNode> changed = new TreeMap<>();

  private ClassRewriter() {}

  /** Takes the files of whole packages by their paths, and returns the changed and new ones. */
  static Map<String, byte[]> of(Map<String, byte[]> files) {
    ClassRewriter rewriter = new ClassRewriter();
    files.forEach(rewriter::read);
    rewriter.classes.values().forEach(rewriter::rewrite);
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

  private void rewrite(ClassNode type) {
    Map<ClosureClass.Shape, ClosureClass> lambdas = new LinkedHashMap<>();
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (!(instruction instanceof InvokeDynamicInsnNode site)) {
          continue;
        }
        if (ClosureClass.canReplace(site)) {
          ClosureClass shared =
              lambdas.computeIfAbsent(
                  ClosureClass.Shape.of(site),
                  shape -> new ClosureClass(type.name + "$$Closures" + lambdas.size(), shape));
          method.instructions.insert(site, shared.add(site));
          method.instructions.remove(site);
          changed.put(type.name, type);
        } else if (RecordMethod.canReplace(site)) {
          new RecordMethod(method, site).replaceBody();
          changed.put(type.name, type);
        }
      }
    }
    lambdas.values().forEach(each -> addToNest(type, each.generate(type.version)));
  }

  /** The body of a lambda is a private method, which only a nestmate may call. */
  private void addToNest(ClassNode member, ClassNode added) {
    ClassNode host =
        member.nestHostClass == null
            ? member
            : Objects.requireNonNull(classes.get(member.nestHostClass), member.nestHostClass);
    added.visitNestHost(host.name);
    host.visitNestMember(added.name);
    changed.put(host.name, host);
    changed.put(added.name, added);
  }

  private static byte[] bytesOf(ClassNode type) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }
}
