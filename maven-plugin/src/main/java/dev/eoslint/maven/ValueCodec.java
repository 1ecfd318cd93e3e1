package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.FileNames;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Java serialization between two JVMs with the same classes, also of paths and optionals. */
final class ValueCodec {

  private static final ObjectInputFilter PLAIN_VALUES =
      ObjectInputFilter.Config.createFilter(
          "dev.eoslint.**;java.lang.*;java.util.*;sun.nio.fs.*;!*");

  private record SerialPath(String name) implements Serializable {}

  private record SerialOptional(List<?> content) implements Serializable {}

  private ValueCodec() {}

  static byte[] encode(Object value) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out =
        new ObjectOutputStream(bytes) {
          {
            enableReplaceObject(true);
          }

          @Override
          protected Object replaceObject(Object part) {
            if (part instanceof Path path) {
              return new SerialPath(FileNames.toString(path));
            }
            return part instanceof Optional<?> it ? new SerialOptional(it.stream().toList()) : part;
          }
        }) {
      out.writeObject(value);
    }
    return bytes.toByteArray();
  }

  static Object decode(byte[] bytes) throws IOException {
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(bytes)) {
          {
            enableResolveObject(true);
            setObjectInputFilter(PLAIN_VALUES);
          }

          @Override
          protected Object resolveObject(Object part) {
            if (part instanceof SerialPath path) {
              return FileNames.resolve(Path.of(""), path.name());
            }
            return part instanceof SerialOptional it ? it.content().stream().findFirst() : part;
          }
        }) {
      return in.readObject();
    } catch (ClassNotFoundException unknown) {
      throw new IOException(unknown);
    }
  }
}
