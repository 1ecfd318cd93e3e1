package dev.eoslint.effecttables;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The public methods of the classes in a folder of jars and in the JDK. No class is loaded. */
final class Jars implements AutoCloseable {
  /** A method, with the qualified name of its result as source code writes it. */
  record Method(String name, String result) {}

  private record Entry(ZipFile jar, ZipEntry entry) {}

  private final List<ZipFile> jars = new ArrayList<>();
  private final Map<String, List<Entry>> classes = new HashMap<>();
  private final Map<String, List<Method>> methods = new HashMap<>();

  Jars(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        ZipFile jar = new ZipFile(file.toFile());
        jars.add(jar);
        jar.stream()
            .filter(entry -> entry.getName().endsWith(".class"))
            .forEach(entry ->
                classes
                    .computeIfAbsent(
                        sourceName(entry.getName().replaceFirst("\\.class$", "")),
                        name -> new ArrayList<>())
                    .add(new Entry(jar, entry)));
      }
    }
  }

  private static String sourceName(String name) {
    return name.replace('/', '.').replace('$', '.');
  }

  /** Returns the declared and inherited methods in all releases; none if the type is absent. */
  List<Method> methodsOf(String type) {
    List<Method> known = methods.get(type);
    if (known == null) {
      known = readersOf(type).flatMap(this::read).distinct().toList();
      methods.put(type, known);
    }
    return known;
  }

  private Stream<ClassReader> readersOf(String type) {
    if (classes.containsKey(type)) {
      return classes.get(type).stream().map(Jars::open);
    }
    return type.equals("java.lang.Object") ? Stream.empty() : ofJdk(type).stream();
  }

  private static ClassReader open(Entry place) {
    try (InputStream in = place.jar().getInputStream(place.entry())) {
      return new ClassReader(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<ClassReader> ofJdk(String type) {
    String file = type.replaceAll("([A-Z]\\w*)\\.", "$1\\$").replace('.', '/') + ".class";
    try (InputStream in = ClassLoader.getPlatformClassLoader().getResourceAsStream(file)) {
      return in == null ? Optional.empty() : Optional.of(new ClassReader(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Stream<Method> read(ClassReader reader) {
    List<Method> declared = new ArrayList<>();
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            if ((access & Opcodes.ACC_PUBLIC) != 0) {
              declared.add(
                  new Method(name, sourceName(Type.getReturnType(descriptor).getClassName())));
            }
            return null;
          }
        },
        ClassReader.SKIP_CODE);
    Stream<Method> inherited =
        Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
            .flatMap(parent -> methodsOf(sourceName(parent)).stream())
            .filter(method -> !method.name().equals("<init>"));
    return Stream.concat(declared.stream(), inherited);
  }

  @Override
  public void close() throws IOException {
    for (ZipFile jar : jars) {
      jar.close();
    }
  }
}
