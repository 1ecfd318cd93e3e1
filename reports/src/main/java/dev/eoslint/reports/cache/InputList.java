package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes and reads the inputs of a run, without their answers. */
final class InputList {

  private InputList() {}

  static byte[] encode(List<RunInput> inputs) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (RunInput input : inputs) {
      String path = FileNames.toString(input.path());
      // A name that is not UTF-8 would come back as that of another file.
      if (!path(path).equals(input.path())) {
        throw new IOException("A path has no text: " + path);
      }
      out.writeUTF(input.kind().name());
      out.writeUTF(path);
      out.writeByte(input.arguments().size());
      for (String argument : input.arguments()) {
        out.writeUTF(argument);
      }
    }
    return bytes.toByteArray();
  }

  static List<RunInput> decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    List<RunInput> inputs = new ArrayList<>();
    while (in.available() > 0) {
      RunInput.Kind kind = RunInput.Kind.valueOf(in.readUTF());
      Path path = path(in.readUTF());
      List<String> arguments = new ArrayList<>();
      for (int left = in.readByte(); left > 0; left--) {
        arguments.add(in.readUTF());
      }
      inputs.add(new RunInput(kind, path, arguments));
    }
    return inputs;
  }

  private static Path path(String text) {
    return FileNames.resolve(Path.of(""), text);
  }
}
