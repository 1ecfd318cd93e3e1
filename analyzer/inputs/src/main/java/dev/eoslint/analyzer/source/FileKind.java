package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** What language a file is written in, told by its name alone. */
public enum FileKind {
  /** Java source: {@code .java}. */
  JAVA,
  /** Java properties: {@code .properties}, and Spring Boot's lists of auto-configurations. */
  PROPERTIES,
  /** YAML: {@code .yaml}, {@code .yml}. */
  YAML,
  /** XML, among them Maven build files: {@code .xml}. */
  XML,
  /** JSON: {@code .json}. */
  JSON,
  /** Shell scripts: {@code .sh}, {@code .bash}, and the commands of a {@code Dockerfile}. */
  SHELL,

  /** SQL scripts, and those of Cassandra: {@code .sql}, {@code .cql}. */
  SQL,
  /**
   * Gradle build scripts and version catalogues: {@code .gradle}, {@code .gradle.kts}, {@code
   * .versions.toml}.
   */
  GRADLE,
  /**
   * Kotlin, Scala and Groovy source. It is searched for Kafka imports, and Kotlin is analyzed from
   * its classes.
   */
  OTHER_JVM_SOURCE,
  /**
   * HOCON or properties, as the code that loads it decides: {@code .conf}, {@code .hocon}, {@code
   * .cfg}, {@code .config}, {@code .props}. Other formats end so too, so it is parsed only then.
   */
  HOCON,
  /** Environment variables: {@code .env}, {@code name.env}, {@code .env.name}. */
  DOTENV,
  /** Scripts for Redis: {@code .lua}. */
  LUA,
  /**
   * The schemas that classes of messages are generated from: {@code .avsc}, {@code .avdl}, {@code
   * .proto}.
   */
  MESSAGE_SCHEMA,
  /**
   * Any other text that may hold settings, such as Terraform or a Makefile. It is only searched, so
   * {@link #of} never returns it and {@link SourceTree#files()} leaves it out.
   */
  OTHER_TEXT;

  private static final Pattern DOCKERFILE =
      Pattern.compile(
          "(?i)(?!.*\\.(?:bak|bash|dockerignore|md|orig|sh)$)(?:(?:docker|container)file(?:[._-].*)?|.*\\.(?:docker|container)file)");

  /**
   * Returns the kind of a file.
   *
   * @param path a name with or without folders; the letter case of its extension does not count
   * @return empty when the file is of no kind that is read; {@code X.java.tmpl} is not Java
   */
  public static Optional<FileKind> of(String path) {
    String fileName = withLowerCaseExtension(path);

    int dot = fileName.lastIndexOf('.');
    return switch (dot < 0 ? "" : fileName.substring(dot + 1)) {
      case "java" -> Optional.of(JAVA);
      case "properties" -> Optional.of(PROPERTIES);
      case "yaml", "yml" -> Optional.of(YAML);
      case "xml" -> Optional.of(XML);
      case "json" -> Optional.of(JSON);
      case "sh", "bash" -> Optional.of(SHELL);
      case "sql", "cql" -> Optional.of(SQL);
      case "lua" -> Optional.of(LUA);
      case "avsc", "avdl", "proto" -> Optional.of(MESSAGE_SCHEMA);
      case "gradle" -> Optional.of(GRADLE);
      case "kt", "scala", "groovy" -> Optional.of(OTHER_JVM_SOURCE);
      case "kts" -> gradle(fileName, ".gradle.kts");
      case "factories", "imports" ->
          Optional.of(PROPERTIES).filter(any -> registersBeans(fileName));
      case "toml" -> gradle(fileName, ".versions.toml");
      case "conf", "hocon", "cfg", "config", "props" -> Optional.of(HOCON);
      case "env" -> Optional.of(DOTENV);
      default ->
          hasNameOfDockerfile(path)
              ? Optional.of(SHELL)
              : Optional.of(DOTENV).filter(any -> Folders.name(fileName).startsWith(".env."));
    };
  }

  /**
   * Returns the kind that a file has in a tree; empty if its name shows that it holds no settings.
   */
  static Optional<FileKind> inTree(String path) {
    return of(path)
        .or(() ->
            Optional.of(OTHER_TEXT)
                .filter(any -> ProjectLayout.mayHoldSettings(Folders.name(path))));
  }

  /** Returns a path as it is compared with known names: {@code app.YML} becomes {@code app.yml}. */
  public static String withLowerCaseExtension(String path) {
    String extension = Folders.extension(path);
    String lower = extension.toLowerCase(Locale.ROOT);
    return lower.equals(extension)
        ? path
        : path.substring(0, path.length() - extension.length()) + lower;
  }

  /** Returns the other spelling of a known name: {@code app.yml} becomes {@code app.YML}. */
  public static String withUpperCaseExtension(String path) {
    String extension = Folders.extension(path);
    return path.substring(0, path.length() - extension.length())
        + extension.toUpperCase(Locale.ROOT);
  }

  /** Returns whether {@code path} names a file of this kind. */
  public boolean isOf(String path) {
    return of(path).equals(Optional.of(this));
  }

  /** Returns whether a file describes a container image, as {@code Dockerfile.jvm} does. */
  public static boolean isDockerfile(String path) {
    return SHELL.isOf(path) && hasNameOfDockerfile(path);
  }

  private static boolean hasNameOfDockerfile(String path) {
    return DOCKERFILE.matcher(Folders.name(path)).matches();
  }

  /** Returns whether Spring Boot finds the names of configuration classes in a file. */
  public static boolean registersBeans(String fileName) {
    return fileName.endsWith("spring.factories") || fileName.endsWith(".AutoConfiguration.imports");
  }

  private static Optional<FileKind> gradle(String fileName, String ending) {
    return fileName.endsWith(ending) ? Optional.of(GRADLE) : Optional.empty();
  }
}
