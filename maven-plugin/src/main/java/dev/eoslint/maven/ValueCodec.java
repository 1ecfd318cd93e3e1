package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.FileNames;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns values into bytes and back, between two JVMs with the same classes. A record is written
 * with all its components, so that a new option arrives without anyone adding it.
 */
final class ValueCodec {

  private enum Tag {
    BYTES,
    TEXT,
    INTEGER,
    BOOLEAN,
    PATH,
    ENUM,
    OPTIONAL,
    LIST,
    MAP,
    RECORD
  }

  private ValueCodec() {}

  /**
   * Writes bytes, a text, an integer, a boolean, a path or an enum, or an optional, list, map or
   * record of those.
   *
   * @throws IllegalArgumentException for any other value
   */
  static byte[] encode(Object value) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    write(value, new DataOutputStream(bytes));
    return bytes.toByteArray();
  }

  static Object decode(byte[] bytes) throws IOException {
    try {
      return read(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (ReflectiveOperationException unknown) {
      throw new IOException(unknown);
    }
  }

  private static void write(Object value, DataOutputStream out) throws IOException {
    if (value instanceof byte[] bytes) {
      write(Tag.BYTES, bytes, out);
    } else if (value instanceof String text) {
      write(Tag.TEXT, text, out);
    } else if (value instanceof Integer number) {
      write(Tag.INTEGER, number.toString(), out);
    } else if (value instanceof Boolean flag) {
      write(Tag.BOOLEAN, flag.toString(), out);
    } else if (value instanceof Path path) {
      write(Tag.PATH, FileNames.toString(path), out);
    } else if (value instanceof Enum<?> constant) {
      write(Tag.ENUM, constant.getDeclaringClass().getName(), out);
      out.writeUTF(constant.name());
    } else if (value instanceof Optional<?> optional) {
      out.writeUTF(Tag.OPTIONAL.name());
      writeAll(optional.stream().toList(), out);
    } else if (value instanceof List<?> list) {
      out.writeUTF(Tag.LIST.name());
      writeAll(list, out);
    } else if (value instanceof Map<?, ?> map) {
      out.writeUTF(Tag.MAP.name());
      writeAll(map.keySet(), out);
      writeAll(map.values(), out);
    } else if (value instanceof Record record) {
      write(Tag.RECORD, record.getClass().getName(), out);
      writeAll(componentsOf(record), out);
    } else {
      throw new IllegalArgumentException("A message cannot hold a " + value.getClass().getName());
    }
  }

  private static void write(Tag tag, String text, DataOutputStream out) throws IOException {
    write(tag, text.getBytes(StandardCharsets.UTF_8), out);
  }

  private static void write(Tag tag, byte[] bytes, DataOutputStream out) throws IOException {
    out.writeUTF(tag.name());
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static void writeAll(Collection<?> values, DataOutputStream out) throws IOException {
    out.writeInt(values.size());
    for (Object value : values) {
      write(value, out);
    }
  }

  private static List<Object> componentsOf(Record record) throws IOException {
    List<Object> values = new ArrayList<>();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      try {
        values.add(component.getAccessor().invoke(record));
      } catch (ReflectiveOperationException closed) {
        throw new IOException(closed);
      }
    }
    return values;
  }

  private static Object read(DataInputStream in) throws IOException, ReflectiveOperationException {
    return switch (Tag.valueOf(in.readUTF())) {
      case BYTES -> in.readNBytes(in.readInt());
      case TEXT -> text(in);
      case INTEGER -> Integer.valueOf(text(in));
      case BOOLEAN -> Boolean.valueOf(text(in));
      case PATH -> FileNames.resolve(Path.of(""), text(in));
      case ENUM -> constant(Class.forName(text(in)), in.readUTF());
      case OPTIONAL -> readAll(in).stream().findFirst();
      case LIST -> readAll(in);
      case MAP -> map(readAll(in), readAll(in));
      case RECORD -> create(Class.forName(text(in)).asSubclass(Record.class), readAll(in));
    };
  }

  private static String text(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }

  private static List<Object> readAll(DataInputStream in)
      throws IOException, ReflectiveOperationException {
    List<Object> values = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      values.add(read(in));
    }
    return List.copyOf(values);
  }

  private static Object constant(Class<?> type, String name) {
    return Stream.of(type.getEnumConstants())
        .filter(constant -> ((Enum<?>) constant).name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Map<Object, Object> map(List<Object> keys, List<Object> values) {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int index = 0; index < keys.size(); index++) {
      map.put(keys.get(index), values.get(index));
    }
    return map;
  }

  private static Record create(Class<? extends Record> type, List<Object> components)
      throws ReflectiveOperationException {
    Constructor<? extends Record> canonical =
        type.getDeclaredConstructor(
            Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new));
    return canonical.newInstance(components.toArray());
  }
}
