package example;

import java.util.Optional;

class Notes {
  static Optional<String> of(String bed) {
    if (bed.startsWith("herb")) {
      return Optional.of(bed.trim());
    }
    return Optional.empty();
  }
}
