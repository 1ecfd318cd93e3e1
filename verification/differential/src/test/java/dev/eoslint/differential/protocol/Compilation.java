package dev.eoslint.differential.protocol;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.producer.Producer;

/**
 * Compiles many programs in one call of javac, in memory. In the compiled copy, a stand-in takes
 * the place of each class that reaches outside the program. Every line keeps its number.
 */
final class Compilation {
  private static final Map<String, String> STAND_INS =
      Map.of(
          "org.apache.kafka.clients.producer.KafkaProducer", EnforcingProducer.class.getName(),
          "KafkaProducer<", "EnforcingProducer<",
          "com.acme.catalog.Catalog", Catalog.class.getName(),
          "System.", Host.class.getName() + ".",
          "Thread.sleep(", Host.class.getName() + ".sleep(",
          "new Thread(", Host.class.getName() + ".newThread(",
          "Executors.new", Host.class.getName() + ".new");
  private final Map<String, ByteArrayOutputStream> classes = new HashMap<>();

  Compilation(List<Program> programs) throws IOException {
    List<JavaFileObject> sources = new ArrayList<>();
    for (Program program : programs) {
      program
          .files()
          .forEach((file, text) -> sources.add(source(program.name() + "/" + file, text)));
    }
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    StringWriter errors = new StringWriter();
    // Linking a concatenation at run time would take longer than the run of a program.
    List<String> options =
        List.of(
            "-proc:none",
            "-nowarn",
            "-XDstringConcat=inline",
            "-classpath",
            locationOf(Host.class) + File.pathSeparator + locationOf(Producer.class));
    try (JavaFileManager files = inMemory(javac.getStandardFileManager(null, null, null))) {
      if (!javac.getTask(errors, files, null, options, null, sources).call()) {
        throw new IllegalStateException("The fragments yield invalid Java:\n" + errors);
      }
    }
  }

  /** Loads the program anew, so that its static fields have their first values. */
  Class<?> load(Program program) throws ClassNotFoundException {
    ClassLoader loader =
        new ClassLoader(Host.class.getClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!classes.containsKey(name)) {
              throw new ClassNotFoundException(name);
            }
            byte[] bytes = classes.get(name).toByteArray();
            return defineClass(name, bytes, 0, bytes.length);
          }
        };
    return loader.loadClass(program.name() + ".Main");
  }

  private static JavaFileObject source(String path, String text) {
    return new SimpleJavaFileObject(URI.create("memory:/" + path), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        String code = text;
        for (Map.Entry<String, String> standIn : STAND_INS.entrySet()) {
          code = code.replace(standIn.getKey(), standIn.getValue());
        }
        return code;
      }
    };
  }

  private JavaFileManager inMemory(JavaFileManager disk) {
    return new ForwardingJavaFileManager<>(disk) {
      @Override
      public JavaFileObject getJavaFileForOutput(
          Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        return new SimpleJavaFileObject(URI.create("memory:/" + name), kind) {
          @Override
          public OutputStream openOutputStream() {
            return classes.computeIfAbsent(name, _ -> new ByteArrayOutputStream());
          }
        };
      }
    };
  }

  private static Path locationOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
