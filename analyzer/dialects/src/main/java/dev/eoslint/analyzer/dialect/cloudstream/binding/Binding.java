package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A binding to Kafka.
 *
 * @param name empty if code computes it
 * @param views the profiles in which a Kafka binder serves it; at least one
 */
public record Binding(String name, List<BindingView> views) {

  /** Returns the view whose keys fixes name. */
  public BindingView first() {
    return views.get(0);
  }

  public boolean always(Predicate<BindingView> test) {
    return views.stream().allMatch(test);
  }

  public boolean ever(Predicate<BindingView> test) {
    return views.stream().anyMatch(test);
  }

  /** Returns the first property that {@code option} finds in any profile. */
  public Optional<SpringProperty> any(Function<BindingView, Optional<SpringProperty>> option) {
    return views.stream().flatMap(view -> option.apply(view).stream()).findFirst();
  }

  /** Returns this binding in the profiles that pass {@code test}, if there are any. */
  public Optional<Binding> where(Predicate<BindingView> test) {
    List<BindingView> kept = views.stream().filter(test).toList();
    return kept.isEmpty() ? Optional.empty() : Optional.of(new Binding(name, kept));
  }

  /** Returns the first place that sets anything for it. */
  public Optional<Site> site() {
    return views.stream()
        .flatMap(view ->
            Stream.of(Binders.ROOT, BindingView.KAFKA)
                .flatMap(root -> view.application().under(root + ".bindings." + name).stream()))
        .map(SpringProperty::site)
        .min(Comparator.naturalOrder());
  }

  /** Returns the topic of an output; {@code byDefault} in a profile without a destination. */
  public Value destination(Value byDefault) {
    List<Value> named =
        views.stream()
            .flatMap(view -> view.common("destination").stream())
            .map(SpringProperty::value)
            .toList();
    // A base without a destination is completed by its profiles.
    return named.isEmpty() ? byDefault : Value.oneOf(named);
  }

  /**
   * Returns the topics of an input.
   *
   * @param complete whether a destination that is not seen is not set, and so defaults to the name
   */
  public List<Value> topics(Site place, boolean complete) {
    if (ever(view -> view.isOn("consumer.destination-is-pattern"))) {
      return List.of(Value.unknown(place));
    }
    Value destination = destination(complete ? Value.known(name, place) : Value.unknown(place));
    return destination instanceof Value.Known list
        ? Stream.of(list.literal().split(","))
            .<Value>map(topic -> new Value.Known(topic.strip(), list.origins()))
            .toList()
        : List.of(destination);
  }
}
