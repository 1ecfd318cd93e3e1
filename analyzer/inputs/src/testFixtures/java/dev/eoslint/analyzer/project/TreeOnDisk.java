package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes a small tree into a folder and reads it. */
public final class TreeOnDisk {

  private final Path root;

  private TreeOnDisk(Path root) {
    this.root = root;
  }

  /** Returns an empty tree. */
  public static TreeOnDisk in(Path root) {
    return new TreeOnDisk(root.toAbsolutePath());
  }

  /** Writes a file. */
  public TreeOnDisk with(String path, String content) {
    Path file = root.resolve(path);
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, content);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    return this;
  }

  /** Writes a Java file of a module, so that it is one with sources. */
  public TreeOnDisk withJava(String module) {
    String prefix = module.isEmpty() ? "" : module + "/";
    return with(prefix + "src/main/java/a/A.java", "package a;\n\nclass A {}\n");
  }

  /** Writes a minimal Maven project. */
  public TreeOnDisk withPom(String module, String artifactId, String body) {
    String prefix = module.isEmpty() ? "" : module + "/";
    return with(
        prefix + "pom.xml",
        "<project>\n<groupId>com.acme</groupId>\n<artifactId>%s</artifactId>\n%s\n</project>\n"
            .formatted(artifactId, body));
  }

  /** Reads the tree as if only the word "Kafka" made a file matter. */
  public SourceTree sources() {
    return sources(TriggerWords.of(List.of("Kafka"), List.of("kafka")));
  }

  public SourceTree sources(TriggerWords words) {
    return SourceTree.read(new SourceRequest(root, List.of(root), List.of(), words, false));
  }

  /** Reads the modules of the tree. */
  public Modules modules() {
    SourceTree sources = sources();
    return Modules.of(
        BuildFiles.read(sources), new ConfigurationFiles(sources, any -> Optional.empty()));
  }
}
