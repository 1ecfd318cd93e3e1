package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.model.guarantee.Topic;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The topics that values name. */
final class Topics {

  private Topics() {}

  /** Returns each topic once, in the order of the names. A variable stands for its default. */
  static List<Topic> of(List<Value> values) {
    return values.stream()
        .flatMap(Topics::of)
        .distinct()
        .sorted(Comparator.comparing(Topic::name))
        .toList();
  }

  static Stream<Topic> of(Value value) {
    if (value instanceof Value.OneOf choice) {
      return choice.alternatives().stream().flatMap(Topics::of);
    } else if (value instanceof Value.External external && external.defaultValue().isPresent()) {
      return of(external.defaultValue().get());
    }
    return Stream.of(new Topic(value.display(), value.text().isPresent()));
  }
}
