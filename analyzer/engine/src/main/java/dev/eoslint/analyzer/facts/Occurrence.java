package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A call or statement, with the frame in which the interpreter has run it. */
public record Occurrence(Site site, Frame frame) {
  /** Orders the calls of a method as Java evaluates them: operands end before their call does. */
  public static final Comparator<Site> BY_END =
      Comparator.comparingInt(Site::endLine).thenComparingInt(Site::endColumn);

  public static Occurrence of(Invocation call) {
    return new Occurrence(call.site(), call.frame());
  }

  public static Occurrence of(Event event) {
    return new Occurrence(event.site(), event.frame());
  }

  public Place place() {
    return Place.of(site, frame);
  }

  /** Returns the calls that lead here from the entry point, and then its own site. */
  public List<Site> way() {
    return wayTo(place());
  }

  public static List<Site> wayTo(Place place) {
    return Stream.concat(place.path().stream().map(CallStep::site), Stream.of(place.site()))
        .toList();
  }

  /** Returns whether it is in {@code code}, or in a method called from there. */
  public boolean isWithin(Site code) {
    return way().stream().anyMatch(code::contains);
  }

  /** Returns its own site or the call that leads to it, whichever is in {@code method}. */
  public Optional<Site> siteIn(MethodSymbol method) {
    return way().stream().filter(method.declaration().site()::contains).findFirst();
  }

  /** Returns whether it comes before {@code other} in the code, whatever the branches and loops. */
  public boolean precedes(Occurrence other) {
    List<Site> mine = way();
    List<Site> theirs = other.way();
    for (int depth = 0; depth < Math.min(mine.size(), theirs.size()); depth++) {
      if (!mine.get(depth).equals(theirs.get(depth))) {
        return BY_END.compare(mine.get(depth), theirs.get(depth)) < 0;
      }
    }
    return false;
  }
}
