package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.path.FileNames;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A SHA-256 hash of a sequence of values. */
final class Digest {

  private final MessageDigest hash = sha256();

  private final Function<BuildProperties, Object> standIn;

  private Digest(Function<BuildProperties, Object> standIn) {
    this.standIn = standIn;
  }

  /**
   * Returns the hash as 64 hexadecimal digits. A record counts with all its components, so that a
   * new option is part of a key without anyone adding it.
   *
   * @param values texts, bytes, numbers, booleans, enums and paths, or records, lists, optionals
   *     and maps of those
   * @throws IllegalArgumentException for any other value, whose text may not show all of its state
   */
  static String of(Object... values) {
    return replacing(BuildProperties::values, values);
  }

  /** Like {@link #of}, with a stand-in for each of the build's sets of properties. */
  static String replacing(Function<BuildProperties, Object> standIn, Object... values) {
    Digest digest = new Digest(standIn);
    digest.add(List.of(values));
    return HexFormat.of().formatHex(digest.hash.digest());
  }

  private void add(Object value) {
    if (value instanceof byte[] bytes) {
      addLength(bytes.length);
      hash.update(bytes);
    } else if (value instanceof String || value instanceof Number || value instanceof Boolean) {
      add(value.toString().getBytes(StandardCharsets.UTF_8));
    } else if (value instanceof Enum<?> constant) {
      add(constant.name());
    } else if (value instanceof Path path) {
      add(FileNames.toString(path));
    } else if (value instanceof Optional<?> optional) {
      add(optional.stream().toList());
    } else if (value instanceof List<?> list) {
      addLength(list.size());
      list.forEach(this::add);
    } else if (value instanceof Map<?, ?> map) {
      Map<?, ?> sorted = new TreeMap<>(map);
      add(List.copyOf(sorted.keySet()));
      add(List.copyOf(sorted.values()));
    } else if (value instanceof BuildProperties properties) {
      add(standIn.apply(properties));
    } else if (value instanceof Record record) {
      addComponents(record);
    } else {
      throw new IllegalArgumentException("A key cannot hold a " + value.getClass().getName());
    }
  }

  private void addComponents(Record record) {
    add(record.getClass().getName());
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      try {
        component.getAccessor().setAccessible(true);
        add(component.getAccessor().invoke(record));
      } catch (ReflectiveOperationException closed) {
        throw new IllegalArgumentException("A key cannot hold " + component, closed);
      }
    }
  }

  private void addLength(int length) {
    hash.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
