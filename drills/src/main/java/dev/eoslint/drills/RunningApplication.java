package dev.eoslint.drills;

/** The consumers of an application that runs before and after the drill. */
record RunningApplication(Action stopConsumers, Action startConsumers) implements Application {
  @Override
  public AutoCloseable start() throws Exception {
    startConsumers.run();
    return stopConsumers::run;
  }

  /** Stops the consumers, and returns what starts them again. */
  AutoCloseable pause(Group group, String topic) throws Exception {
    group.awaitReaders(topic);
    stopConsumers.run();
    return () -> {
      startConsumers.run();
      group.awaitReaders(topic);
    };
  }
}
