package dev.eoslint.analyzer.frontend.java.parse;

import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;

/** As many {@link ParserLane}s as threads parse at the same time. */
final class ParserLanes implements AutoCloseable {

  private final Deque<ParserLane> idle = new ConcurrentLinkedDeque<>();

  /** Does what {@link ParserLane#run} does, in a lane that is free. */
  <T> T run(Callable<T> parsing, Function<String, T> givenUp) {
    ParserLane free = idle.poll();
    ParserLane lane = free == null ? new ParserLane() : free;
    try {
      return lane.run(parsing, givenUp);
    } finally {
      idle.push(lane);
    }
  }

  @Override
  public void close() {
    idle.forEach(ParserLane::close);
  }
}
