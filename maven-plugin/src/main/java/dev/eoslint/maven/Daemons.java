package dev.eoslint.maven;

/** Makes threads that do not keep their JVM alive. */
final class Daemons {

  private Daemons() {}

  /** Returns a thread that is not started yet. */
  static Thread of(Runnable work) {
    Thread thread = new Thread(work, "eoslint");
    thread.setDaemon(true);
    return thread;
  }
}
