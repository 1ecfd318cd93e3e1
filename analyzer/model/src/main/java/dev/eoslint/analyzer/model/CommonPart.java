package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/** A kind of value that every instance of an application comes to, even if its text is unknown. */
public enum CommonPart {
  /** The values that a count from a constant runs through, such as the index of a worker. */
  COUNTER("counter"),
  /** The name or number of a thread, which each process counts from the same start. */
  THREAD("thread"),
  CLASS_NAME("class name"),
  ENUM_CONSTANT("enum constant"),
  TOPIC_NAME("topic"),
  /** An {@code ARG} of a Dockerfile, which the build fills in for all containers of the image. */
  BUILD_ARGUMENT("build argument"),
  /** What Helm renders once for all pods, such as the name of the release. */
  RELEASE("value of the release"),
  /** What code computes from constants and other common parts. */
  COMPUTED("computed value");

  private final String noun;

  CommonPart(String noun) {
    this.noun = noun;
  }

  /** Returns its name for messages. */
  public String noun() {
    return noun;
  }

  /** Returns a value of which only is known that it is such a part. */
  public Value value() {
    return new Value.Unknown(List.of(), Optional.of(this));
  }
}
