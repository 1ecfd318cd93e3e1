package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Program;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;

/** Compiles programs in memory, with stand-ins for the clients that they create. */
final class Compilation extends ClassLoader {

  private static final Map<String, String> SUBSTITUTES =
      Map.of(
          "new KafkaConsumer<>(",
          "host.consumer(",
          "new KafkaProducer<>(",
          "host.producer(",
          "final KafkaConsumer<",
          "final " + Consumer.class.getName() + "<",
          "final KafkaProducer<",
          "final " + Producer.class.getName() + "<",
          "final HttpClient ",
          "final " + StandInHttpClient.class.getName() + " ",
          "HttpClient.newHttpClient()",
          "host.httpClient()",
          "Executors.newFixedThreadPool(4)",
          "host.executor()",
          "CompletableFuture.runAsync(",
          Host.class.getName() + ".runAsync(");

  /** Spring's handlers neither wait between attempts nor stop a container on another thread. */
  private static final Map<String, String> HANDLERS =
      Map.of(
          "FixedBackOff(1000L", "FixedBackOff(0L",
          "WithMaxRetries(2)", "WithMaxRetries(2) {{ setInitialInterval(1); }}",
          "StoppingErrorHandler()", "StoppingErrorHandler(Runnable::run)");

  /** A switch over types becomes a series of tests, since the JDK may be older than 21. */
  private static final Pattern TYPE_CASE = Pattern.compile("case (Command\\.\\w+ \\w+) ->");

  private static final Pattern CONSTRUCTOR = Pattern.compile("public (\\w+)\\((\\))?");
  private static final Pattern REAL_CLIENT =
      Pattern.compile("new Kafka(Consumer|Producer)|\\b(HttpClient|Executors)\\.");

  private final Map<String, ByteArrayOutputStream> classes = new HashMap<>();

  /** Compiles all programs in one run of the compiler, whose start costs more than a program. */
  Compilation(List<Program> programs) throws IOException {
    super(Compilation.class.getClassLoader());
    Map<String, JavaFileObject> sources = new TreeMap<>();
    for (Program program : programs) {
      program
          .files()
          .forEach((path, text) -> {
            // The runner does the wiring of App, which needs Spring Boot.
            if (path.endsWith(".java") && !path.endsWith("/App.java")) {
              sources.put(path, source(path, substituted(text)));
            }
          });
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    List<String> options = List.of("-proc:none", "-nowarn", "-XDstringConcat=inline");
    try (JavaFileManager files =
        inMemory(compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8))) {
      if (!compiler.getTask(messages, files, null, options, null, sources.values()).call()) {
        throw new IllegalArgumentException("The programs do not compile:\n" + messages);
      }
    }
  }

  private static String substituted(String source) {
    String text =
        TYPE_CASE
            .matcher(source.replace("switch (command) {", "{"))
            .replaceAll("if (command instanceof $1)");
    for (Map<String, String> substitutes : List.of(SUBSTITUTES, HANDLERS)) {
      for (Map.Entry<String, String> substitute : substitutes.entrySet()) {
        text = text.replace(substitute.getKey(), substitute.getValue());
      }
    }
    if (REAL_CLIENT.matcher(text).find()) {
      throw new IllegalArgumentException("A real client is left in:\n" + text);
    }
    if (!text.contains("host.")) {
      return text;
    }
    String host = Host.class.getName() + " host";
    return CONSTRUCTOR
        .matcher(text)
        .replaceFirst(match -> "public $1(" + host + (match.group(2) == null ? ", " : ")"));
  }

  private static JavaFileObject source(String path, String text) {
    return new SimpleJavaFileObject(URI.create("memory:/" + path), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
      }
    };
  }

  private JavaFileManager inMemory(StandardJavaFileManager files) {
    return new ForwardingJavaFileManager<>(files) {
      @Override
      public JavaFileObject getJavaFileForOutput(
          Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        return new SimpleJavaFileObject(URI.create("memory:/" + name), kind) {
          @Override
          public OutputStream openOutputStream() {
            return classes.computeIfAbsent(name, absent -> new ByteArrayOutputStream());
          }
        };
      }
    };
  }

  /** Returns the classes of the package that all programs share. */
  List<Class<?>> sharedClasses() throws ClassNotFoundException {
    List<Class<?>> shared = new ArrayList<>();
    for (String name : new TreeSet<>(classes.keySet())) {
      if (name.startsWith(Program.SHARED_PACKAGE + ".")) {
        shared.add(loadClass(name));
      }
    }
    return shared;
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    ByteArrayOutputStream code = classes.get(name);
    if (code == null) {
      throw new ClassNotFoundException(name);
    }
    return defineClass(name, code.toByteArray(), 0, code.size());
  }
}
