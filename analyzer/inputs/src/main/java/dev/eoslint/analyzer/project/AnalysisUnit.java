package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.model.ApplicationModule;
import java.util.List;
import java.util.stream.Stream;

/**
 * Modules that are analysed together.
 *
 * <p>An application includes the libraries that only it uses, because a call in one of them can end
 * in any other. A library of several applications is on the class path of each, and what none of
 * them reaches is analysed once, in a unit of its own.
 *
 * @param kind what the modules are
 * @param members the modules whose entry points this unit executes; an application comes first
 * @param classPath the members and the modules that they can call; an application comes first
 */
public record AnalysisUnit(
    Kind kind, List<ApplicationModule> members, List<ApplicationModule> classPath) {
  /** Returns the application, or else the first member. */
  public ApplicationModule main() {
    return members.get(0);
  }

  /** Returns the modules whose files it can load: its class path, then the modules around it. */
  public List<ApplicationModule> visibleIn(Modules all) {
    return Stream.concat(classPath.stream(), all.enclosing(main()).stream()).distinct().toList();
  }

  /** What the modules of a unit are. */
  public enum Kind {
    /** A module that starts a process, or that no other module depends on. */
    APPLICATION,
    /** Libraries that the same applications share. Their configuration is those applications'. */
    SHARED_LIBRARY,
    /** A module without Java sources that no other module depends on. */
    CONFIGURATION
  }
}
