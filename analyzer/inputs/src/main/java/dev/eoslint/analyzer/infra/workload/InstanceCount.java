package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A number of instances that a file states.
 *
 * @param number how many instances run at least at some time
 * @param kind what states it, for people: {@code "HorizontalPodAutoscaler"}
 * @param site the place of the number
 */
public record InstanceCount(int number, String kind, Site site) {

  /** No more digits than any cluster has instances. */
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

  /**
   * Returns the greatest number that surely stands under a key.
   *
   * @param kind what states the number, for people
   */
  public static Optional<InstanceCount> greatest(ManifestView view, String key, String kind) {
    return view.all(key).stream()
        .filter(view::isCertain)
        .flatMap(
            entry -> count(view.value(entry, PropertyLookup.NONE), kind, entry.site()).stream())
        .reduce(InstanceCount::greater);
  }

  /** A default holds until somebody replaces it; it is what the files show. */
  private static Optional<InstanceCount> count(Value value, String kind, Site site) {
    if (value instanceof Value.External external) {
      return external.defaultValue().flatMap(known -> count(known, kind, site));
    }
    return value
        .text()
        .map(String::strip)
        .filter(text -> NUMBER.matcher(text).matches())
        .map(text ->
            new InstanceCount(Integer.parseInt(text), kind, value.innermostOrigin().orElse(site)));
  }

  /** Returns the greater of both, the first one if they are equal. */
  public static InstanceCount greater(InstanceCount first, InstanceCount second) {
    return second.number > first.number ? second : first;
  }
}
