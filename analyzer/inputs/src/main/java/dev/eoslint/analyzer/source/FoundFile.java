package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * A file of a kind that is read, found but not read yet.
 *
 * @param path its path inside the root
 * @param location its absolute path
 * @param kind what language it is written in
 * @param content where its content is
 * @param target for a symbolic link, the path of its target inside the root
 * @param declared the encoding that the build declares for the Java sources in its folder
 */
record FoundFile(
    TreePath path,
    Path location,
    FileKind kind,
    Scope scope,
    Content content,
    Optional<String> target,
    Charset declared) {

  /** Creates a file for which no build declares an encoding. */
  FoundFile(
      TreePath path,
      Path location,
      FileKind kind,
      Scope scope,
      Content content,
      Optional<String> target) {
    this(path, location, kind, scope, content, target, StandardCharsets.UTF_8);
  }

  /** The state of a file's content. While it stays equal, the file is not read again. */
  sealed interface Content {}

  record OnDisk(long size, FileTime modified) implements Content {

    OnDisk(BasicFileAttributes attributes) {
      this(attributes.size(), attributes.lastModifiedTime());
    }
  }

  record InMemory(String text) implements Content {

    byte[] bytes() {
      return text.getBytes(StandardCharsets.UTF_8);
    }
  }

  record InJar(LibraryFile file) implements Content {}

  FoundFile with(Scope other) {
    return new FoundFile(path, location, kind, other, content, target, declared);
  }

  FoundFile with(Content other) {
    return new FoundFile(path, location, kind, scope, other, target, declared);
  }

  FoundFile with(Charset other) {
    return new FoundFile(path, location, kind, scope, content, target, other);
  }

  boolean test() {
    return scope == Scope.TESTS;
  }

  /** Returns its size in bytes when it was found. */
  long size() {
    if (content instanceof InJar entry) {
      return entry.file().words().length;
    }
    return content instanceof OnDisk disk ? disk.size() : ((InMemory) content).bytes().length;
  }

  /** Returns what to search for words: the text in UTF-8, or what stands for that of a class. */
  FileBytes searchable(FileBuffer buffer) throws IOException {
    FileBytes bytes =
        content instanceof InJar entry ? FileBytes.of(entry.file().words()) : read(buffer);
    return encodingOf(bytes).inUtf8(bytes);
  }

  /** Returns the encoding of what {@link #read} has returned. */
  Encoding encodingOf(FileBytes bytes) throws IOException {
    return content instanceof InMemory ? Encoding.DEFAULT : Encoding.of(bytes, kind, declared);
  }

  FileBytes read(FileBuffer buffer) throws IOException {
    if (content instanceof InJar entry) {
      return FileBytes.of(entry.file().text());
    } else if (content instanceof InMemory memory) {
      byte[] bytes = memory.bytes();
      return new FileBytes(bytes, Math.min(bytes.length, SourceTree.MAXIMAL_SIZE));
    }
    return buffer.read(location, size(), SourceTree.MAXIMAL_SIZE);
  }

  InputStream open() throws IOException {
    if (content instanceof InJar entry) {
      return new ByteArrayInputStream(entry.file().words());
    }
    return content instanceof InMemory memory
        ? new ByteArrayInputStream(memory.bytes())
        : Disk.newInputStream(location);
  }
}
