package example.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.stereotype.Component;

@Component
class Rates {
  int current() throws IOException {
    return Integer.parseInt(Files.readString(Path.of("rate")));
  }
}
