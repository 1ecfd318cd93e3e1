package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.library.ClassOutline.Member;
import dev.eoslint.analyzer.library.ClassOutline.TypeUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.signature.SignatureReader;
import org.objectweb.asm.signature.SignatureVisitor;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;

/** Reads the outline of a class file. That takes a fraction of the time of decompiling it. */
final class ClassOutlineReader {
  private ClassOutlineReader() {}

  /** Returns nothing for a class that is absent or cannot be read. */
  static Optional<ClassOutline> read(Archive jar, String entry) {
    try {
      return jar.read(entry).map(ClassOutlineReader::read);
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
      return Optional.empty();
    }
  }

  private static ClassOutline read(byte[] bytes) {
    ClassNode type = new ClassNode();
    new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
    Signature header =
        Signature.of(
            type.signature,
            Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                .map(name -> "L" + name + ";")
                .collect(Collectors.joining()));
    return new ClassOutline(
        (type.access & Opcodes.ACC_INTERFACE) != 0,
        List.copyOf(header.variables),
        header.types().stream().filter(parent -> !parent.equals(TypeUse.OBJECT)).toList(),
        type.fields.stream()
            .map(field ->
                member(
                    field.name,
                    Signature.of(field.signature, field.desc),
                    /* variableArity= */ false,
                    field.visibleAnnotations))
            .toList(),
        type.methods.stream()
            .filter(method -> (method.access & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_PRIVATE)) == 0)
            .map(method ->
                member(
                    method.name,
                    Signature.of(method.signature, method.desc),
                    (method.access & Opcodes.ACC_VARARGS) != 0,
                    method.visibleAnnotations))
            .toList());
  }

  private static Member member(
      String name,
      Signature signature,
      boolean variableArity,
      @Nullable List<AnnotationNode> annotations) {
    List<TypeUse> types = signature.types();
    return new Member(
        name,
        types.get(types.size() - 1),
        types.subList(0, types.size() - 1),
        variableArity,
        Stream.ofNullable(annotations)
            .flatMap(List::stream)
            .map(each -> Signature.of(null, each.desc).types().get(0).name())
            .toList());
  }

  /**
   * A signature or a type in one, with the types directly in it. A descriptor has the same form.
   */
  private static final class Signature extends SignatureVisitor {
    private final List<String> variables = new ArrayList<>();
    private final List<Signature> parts = new ArrayList<>();
    private String name = TypeUse.OBJECT.name();
    private int arrayDepth;

    private Signature() {
      super(Opcodes.ASM9);
    }

    static Signature of(@Nullable String generic, String erased) {
      Signature signature = new Signature();
      new SignatureReader(generic == null ? erased : generic).accept(signature);
      return signature;
    }

    List<TypeUse> types() {
      return parts.stream()
          .map(part -> new TypeUse(part.name, part.types(), part.arrayDepth))
          .toList();
    }

    private Signature part() {
      Signature part = new Signature();
      parts.add(part);
      return part;
    }

    @Override
    public void visitFormalTypeParameter(String variable) {
      variables.add(variable);
    }

    @Override
    public SignatureVisitor visitClassBound() {
      return new Signature();
    }

    @Override
    public SignatureVisitor visitInterfaceBound() {
      return new Signature();
    }

    @Override
    public SignatureVisitor visitExceptionType() {
      return new Signature();
    }

    @Override
    public SignatureVisitor visitSuperclass() {
      return part();
    }

    @Override
    public SignatureVisitor visitInterface() {
      return part();
    }

    @Override
    public SignatureVisitor visitParameterType() {
      return part();
    }

    @Override
    public SignatureVisitor visitReturnType() {
      return part();
    }

    @Override
    public SignatureVisitor visitTypeArgument(char wildcard) {
      return part();
    }

    @Override
    public void visitTypeArgument() {
      parts.add(new Signature());
    }

    @Override
    public SignatureVisitor visitArrayType() {
      arrayDepth++;
      return this;
    }

    @Override
    public void visitBaseType(char descriptor) {
      name = org.objectweb.asm.Type.getType(String.valueOf(descriptor)).getClassName();
    }

    @Override
    public void visitTypeVariable(String variable) {
      name = variable;
    }

    @Override
    public void visitClassType(String internal) {
      name = internal.replace('/', '.').replace('$', '.');
    }

    @Override
    public void visitInnerClassType(String inner) {
      name += "." + inner;
      parts.clear();
    }
  }
}
