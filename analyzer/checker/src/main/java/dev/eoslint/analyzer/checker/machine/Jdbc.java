package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Simulates JDBC connections, statements and batches, and the database transactions that code
 * begins and ends by a call, as with JPA, JTA or MyBatis. So the model checker knows which
 * transaction a write belongs to.
 */
final class Jdbc {
  private final Machine machine;
  private final Map<Long, Statement> ambientStatements = new HashMap<>();
  private @Nullable Connection ambient;

  /** A connection; its transaction is {@code null} with auto-commit. */
  static final class Connection implements Val {
    @Nullable Transaction transaction;
  }

  /** A statement with the parameters that it has been given. */
  static final class Statement implements Val.Composite {
    final Connection connection;
    final Map<Val, Val> parameters = new LinkedHashMap<>();
    final List<List<Val>> batch = new ArrayList<>();

    Statement(Connection connection) {
      this.connection = connection;
    }

    @Override
    public Iterable<Val> parts() {
      return parameters.values();
    }
  }

  /** A session of MyBatis; its transaction is {@code null} if the session does not own one. */
  private static final class Session implements Val {
    @Nullable Transaction transaction;
  }

  Jdbc(Machine machine) {
    this.machine = machine;
  }

  Optional<Val> call(LibraryCall call) {
    Val receiver = call.receiver();
    if (receiver instanceof Aggregate) {
      // The call of an Optional is recorded with the type of its content.
      return Optional.empty();
    } else if (call.method().equals("openSession") && call.type().equals("SqlSessionFactory")) {
      return Optional.of(openSession(call));
    } else if (receiver instanceof Session session) {
      onSession(session, call);
      return Optional.empty();
    } else if (connects(call)) {
      return Optional.of(connect(call));
    } else if (receiver instanceof Connection || call.op().type().equals("java.sql.Connection")) {
      return Optional.of(
          onConnection(receiver instanceof Connection known ? known : ambient(call), call));
    }
    Optional<Statement> statement = statementOf(call);
    if (statement.isPresent()) {
      onStatement(statement.get(), call);
      return Optional.of(Data.named(call.method()));
    }
    onManager(call);
    return Optional.empty();
  }

  static boolean connects(LibraryCall call) {
    return call.method().equals("getConnection");
  }

  private static boolean mayManageTransactions(String type) {
    return type.isEmpty() || Guess.TRANSACTION_TYPE.matches(type);
  }

  /** A session joins the transaction of a framework, and has none with auto-commit. */
  private Session openSession(LibraryCall call) {
    Session session = new Session();
    if (!call.arguments().contains(Val.TRUE)
        && machine.thread.innermost(AroundAdvice.Resource.DATABASE, "").isEmpty()) {
      beginIn(session, call);
    }
    return session;
  }

  private void beginIn(Session session, LibraryCall call) {
    Transaction transaction = new Transaction(AroundAdvice.Resource.DATABASE, "", call.op().site());
    transaction.commitFailure = "PersistenceException";
    session.transaction = transaction;
    machine.thread.transactions.add(transaction);
  }

  /** Closing a session rolls back what it has not committed. */
  private void onSession(Session session, LibraryCall call) {
    Transaction open = session.transaction;
    String method = call.method();
    if (open == null || !List.of("commit", "rollback", "close").contains(method)) {
      return;
    }
    machine.thread.transactions.remove(open);
    session.transaction = null;
    if (!method.equals("close")) {
      beginIn(session, call);
    }
    if (method.equals("commit")) {
      open.commit(call.op().site(), machine);
    } else {
      open.rollBack(call.op().site(), machine);
    }
  }

  private Connection connect(LibraryCall call) {
    Connection connection = new Connection();
    connection.transaction = machine.scenario.manualCommit() ? begin(call) : null;
    return connection;
  }

  private Connection ambient(LibraryCall call) {
    if (ambient == null) {
      ambient = connect(call);
    }
    return ambient;
  }

  private static Transaction begin(LibraryCall call) {
    Transaction transaction = new Transaction(AroundAdvice.Resource.DATABASE, "", call.op().site());
    transaction.commitFailure = "SQLException";
    return transaction;
  }

  Optional<Statement> statementOf(LibraryCall call) {
    if (call.receiver() instanceof Data unseen
        && call.op().type().startsWith("java.sql.")
        && call.type().endsWith("Statement")
        && unseen.records() == 0) {
      return Optional.of(
          ambientStatements.computeIfAbsent(
              unseen.symbol(), symbol -> new Statement(ambient(call))));
    }
    return call.receiver() instanceof Statement known ? Optional.of(known) : Optional.empty();
  }

  private Val onConnection(Connection connection, LibraryCall call) {
    Transaction open = connection.transaction;
    Site site = call.op().site();
    switch (call.method()) {
      case "prepareStatement", "prepareCall", "createStatement" -> {
        return new Statement(connection);
      }
      case "setAutoCommit" -> {
        if (call.argument(0).equals(Val.FALSE)) {
          connection.transaction = open == null ? begin(call) : open;
        } else if (open != null) {
          connection.transaction = null;
          open.commit(site, machine);
        }
      }
      case "commit" -> {
        if (open == null) {
          machine.run.traits.add(Run.Trait.COMMITS_WITHOUT_BEGIN);
        } else {
          connection.transaction = begin(call);
          open.commit(site, machine);
        }
      }
      case "rollback", "close" -> {
        if (open != null) {
          connection.transaction = begin(call);
          open.rollBack(site, machine);
        }
      }
      default -> {}
    }
    return Data.named(call.method());
  }

  private void onStatement(Statement statement, LibraryCall call) {
    if (call.method().startsWith("set") && call.arguments().size() > 1) {
      statement.parameters.put(call.argument(0), call.argument(1));
    } else if (call.method().equals("addBatch")) {
      List<Val> row = new ArrayList<>(statement.parameters.values());
      row.addAll(call.arguments());
      statement.batch.add(row);
      machine.log(
          RunEvent.Kind.HELD,
          call.op().site(),
          machine.recordsOf(Data.of("", row)),
          RunEvent.Detail.IN_BATCH);
    } else if (call.method().equals("clearBatch")) {
      statement.batch.clear();
    }
  }

  /** JPA's {@code EntityTransaction}, Hibernate's and JTA's transactions, and Spring's managers. */
  private void onManager(LibraryCall call) {
    List<Transaction> open = machine.thread.transactions;
    String method = call.method();
    boolean begins =
        method.equals("begin")
            || method.equals("beginTransaction")
            || (method.equals("getTransaction") && call.arguments().size() == 1);
    boolean ends = method.equals("commit") || method.equals("rollback");
    if (begins && mayManageTransactions(call.type())) {
      open.add(new Transaction(AroundAdvice.Resource.DATABASE, "", call.op().site()));
    } else if (ends && mayManageTransactions(call.type())) {
      machine
          .thread
          .innermost(AroundAdvice.Resource.DATABASE, "")
          .ifPresent(transaction -> {
            open.remove(transaction);
            transaction.cancelled |= method.equals("rollback");
            machine.routines.proxies().end(transaction, call.op().site());
          });
    }
  }
}
