package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A compiled program whose tables are in the database. */
final class Subject {

  private static final int MOST_STARTS = 10;

  private final Program program;
  private final Database database;
  private final Class<?> type;
  private final Optional<ListenerApplication> application;
  private final Optional<RelayApplication> relay;

  Subject(Program program, Compilation compilation, Database database)
      throws ClassNotFoundException, SQLException {
    this.program = program;
    this.database = database;
    String name =
        switch (program.family()) {
          case LOOP, TRANSACTIONAL_LOOP -> ".Worker";
          case LISTENER -> ".Listener";
          case RELAY -> ".Relay";
        };
    this.type = compilation.loadClass(Program.packageOf(program.id()) + name);
    Optional<Class<?>> configuration =
        program.files().containsKey(Program.pathOf(program.id(), "KafkaConfig"))
            ? Optional.of(compilation.loadClass(Program.packageOf(program.id()) + ".KafkaConfig"))
            : Optional.empty();
    this.application =
        Optional.ofNullable(program.files().get(Program.SETTINGS))
            .filter(settings -> program.family() == Family.LISTENER)
            .map(settings -> new ListenerApplication(type, configuration, settings));
    this.relay =
        program.family() == Family.RELAY
            ? Optional.of(new RelayApplication(type))
            : Optional.empty();
    database.install(program, compilation);
  }

  /** Starts the program again and again until it has drained its input, and counts at each sink. */
  List<Tally> run(Script script, Broker broker) throws ReflectiveOperationException, SQLException {
    database.reset();
    RemoteService service = new RemoteService();
    RetryLogs retries = new RetryLogs();
    for (int starts = 1; ; starts++) {
      Life life = new Life(script);
      Optional<Throwable> end = live(new Host(life, broker, retries, service, database));
      life.die();
      script.restart();
      if (life.drained()) {
        break;
      }
      if (starts == MOST_STARTS) {
        throw new AssertionError("The program keeps dying.", end.orElse(null));
      }
    }
    List<String> deadLetters =
        retries.hasRecords(Event.DEAD_LETTERS) ? broker.read(Event.DEAD_LETTERS) : List.of();
    List<Tally> tallies = new ArrayList<>();
    for (Sink sink : program.sinks()) {
      List<String> amounts =
          switch (sink.kind()) {
            case TOPIC, TRANSACTIONAL_TOPIC -> broker.read(sink.name());
            case SERVICE -> service.received(sink.name());
            case ROWS, BALANCES -> database.read(sink);
          };
      tallies.add(Tally.of(sink, amounts, deadLetters));
    }
    return tallies;
  }

  /** Runs one process, and returns what ended it. */
  private Optional<Throwable> live(Host host) throws ReflectiveOperationException {
    try {
      if (application.isPresent()) {
        application.get().run(host);
      } else if (relay.isPresent()) {
        relay.get().run(host);
      } else {
        Constructor<?> constructor = type.getConstructors()[0];
        Object worker =
            constructor.getParameterCount() == 1
                ? constructor.newInstance(host)
                : constructor.newInstance(host, host.dataSource());
        type.getMethod("run").invoke(worker);
      }
      return Optional.empty();
    } catch (Life.Death e) {
      return Optional.of(e);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error defect && !(defect instanceof Life.Death)) {
        throw defect;
      }
      return Optional.of(e);
    }
  }
}
