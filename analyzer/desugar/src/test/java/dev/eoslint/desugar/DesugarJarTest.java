package dev.eoslint.desugar;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

final class DesugarJarTest {
  private Path jar;

  @BeforeEach
  void packSample(@TempDir Path folder) throws IOException {
    jar = folder.resolve("sample.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> type : Sample.class.getNestMembers()) {
        String path = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new ZipEntry(path));
        try (InputStream in = type.getResourceAsStream("/" + path)) {
          in.transferTo(out);
        }
      }
    }
  }

  @Test
  void lambdasAndRecordsGiveTheResultsOfTheJdk() throws Exception {
    desugar(jar);

    try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      Object sample = loader.loadClass(Sample.class.getName()).getConstructor().newInstance();
      assertThat(((Supplier<?>) sample).get()).isEqualTo(new Sample().get());
    }
  }

  @Test
  void replacesDynamicCalls() throws IOException {
    assertThat(dynamicCalls()).contains("get", "apply", "equals", "hashCode");

    desugar(jar);
    assertThat(dynamicCalls()).containsOnly("toString");
  }

  @Test
  void sameJarGivesSameBytes() throws IOException {
    Path copy = Files.copy(jar, jar.resolveSibling("copy.jar"));

    desugar(jar);
    desugar(copy);

    assertThat(copy).hasSameBinaryContentAs(jar);
  }

  @Test
  void desugaredJarIsNotWrittenAgain() throws IOException {
    desugar(jar);
    FileTime before = FileTime.fromMillis(1_000_000_000_000L);
    Files.setLastModifiedTime(jar, before);

    desugar(jar);

    assertThat(Files.getLastModifiedTime(jar)).isEqualTo(before);
  }

  private static void desugar(Path file) throws IOException {
    DesugarJar.main(new String[] {file.toString()});
  }

  private List<String> dynamicCalls() throws IOException {
    List<String> names = new ArrayList<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        ClassNode type = new ClassNode();
        new ClassReader(zip.getInputStream(entry)).accept(type, 0);
        type.methods.stream()
            .flatMap(method -> Stream.of(method.instructions.toArray()))
            .filter(InvokeDynamicInsnNode.class::isInstance)
            .forEach(call -> names.add(((InvokeDynamicInsnNode) call).name));
      }
    }
    return names;
  }
}
