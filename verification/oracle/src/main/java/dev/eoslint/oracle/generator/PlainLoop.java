package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Event;

/** A poll loop without Kafka transactions. */
final class PlainLoop {

  private static final Code COMMIT = Code.of("consumer.commitSync();");

  private final Dice dice;
  private final ClassDraft worker;
  private final Work work;
  private final Unit unit = new Unit();
  private final boolean autoCommit;

  PlainLoop(Draft draft) {
    this.dice = draft.dice;
    this.worker = draft.newClass("Worker", "");
    this.work = new Work(draft);
    this.autoCommit = dice.maybe(18, "auto-commit");
  }

  void compose() {
    Clients.consumer(worker, autoCommit);
    String grain =
        autoCommit
            ? dice.slipOr("per-poll", "buffer")
            : dice.pick(
                "per-poll", "per-poll", "per-poll", "per-record", "per-partition", "buffer");
    Code body =
        switch (grain) {
          case "per-poll" -> perPoll();
          case "per-record" -> perRecord();
          case "per-partition" -> perPartition();
          default -> buffered();
        };
    Code handled = handled(body, grain.equals("buffer"));
    String end =
        autoCommit
            ? dice.slip("close-commits")
            : dice.slipOr("close", "commit-in-finally", "commit-on-revoke");
    Clients.run(
        worker,
        subscription(end.equals("commit-on-revoke")),
        handled,
        switch (end) {
          case "" -> Code.NONE;
          case "commit-in-finally" ->
              Code.of("try {\n$\n} finally {\nconsumer.close();\n}", COMMIT);
          default -> Code.of("consumer.close();");
        });
  }

  private Code each(String records) {
    Scope scope = Scope.of(worker, unit).exitingBy("continue;");
    return Code.of(Clients.EACH_RECORD, records, work.compose(scope));
  }

  private Code perPoll() {
    if (autoCommit) {
      return unit.around(each("records"), Code.NONE, dice);
    }
    if (dice.maybe(15, "transaction-per-poll")) {
      return inDatabaseTransaction();
    }
    return committed(
        each("records"),
        switch (dice.pick("commit-sync", "commit-sync", "commit-async", "commit-next-offsets")) {
          case "commit-sync" -> COMMIT;
          case "commit-async" -> Code.of("consumer.commitAsync();");
          default -> Code.of("consumer.commitSync(records.nextOffsets());");
        });
  }

  private Code inDatabaseTransaction() {
    worker.inject("DataSource", "dataSource");
    unit.open(Code.of("Connection connection = dataSource.getConnection()"));
    unit.declare(Code.of("connection.setAutoCommit(false);"));
    Scope scope =
        Scope.of(worker, unit).exitingBy("continue;").in(Scope.Within.DATABASE_TRANSACTION);
    Code loop = Code.of(Clients.EACH_RECORD, "records", work.compose(scope));
    unit.finish(Code.of("connection.commit();"));
    return committed(loop, COMMIT);
  }

  private Code perRecord() {
    Code body = work.compose(Scope.of(worker, unit));
    Code commit = explicitCommit(Clients.PARTITION, "record");
    return Code.of(Clients.EACH_RECORD, "records", committed(body, commit));
  }

  private Code perPartition() {
    Code body = each("slice");
    return Clients.eachPartition(committed(body, explicitCommit("partition", "last")));
  }

  private Code explicitCommit(String partition, String record) {
    return dice.slips("commit-of-whole-poll")
        ? COMMIT
        : Code.of(
            "consumer.commitSync(Map.of($, $));", partition, Clients.offsetAfter(record, dice));
  }

  private Code committed(Code body, Code commit) {
    return switch (dice.slip("commit-first", "commit-despite-failure")) {
      case "commit-first" -> commit.then(unit.around(body, Code.NONE, dice));
      case "commit-despite-failure" ->
          Code.of("try {\n$\n} finally {\n$\n}", unit.around(body, Code.NONE, dice), commit);
      default -> unit.around(body, commit, dice);
    };
  }

  private Code buffered() {
    worker.create("List<ConsumerRecord<String, String>>", "buffer", "new ArrayList<>()");
    boolean everyPoll = !autoCommit && dice.slips("commit-while-buffered");
    Code drain = unit.around(each("buffer"), autoCommit || everyPoll ? Code.NONE : COMMIT, dice);
    return Code.of(
        "$\nif (buffer.size() >= 100 || records.isEmpty()) {\n$\nbuffer.clear();\n}\n$",
        Code.of(Clients.EACH_RECORD, "records", "buffer.add(record);"),
        drain,
        everyPoll ? COMMIT : Code.NONE);
  }

  private Code handled(Code body, boolean buffered) {
    String careful =
        autoCommit || buffered
            ? dice.pick("dies", buffered ? "rewind" : "seek-to-poll")
            : dice.pick("dies", "dies", "seek-to-poll", "rewind");
    String log = "log.warn(\"Poll failed\", e);\n";
    return switch (dice.slipOr(careful, "poll-failure-logged")) {
      case "dies" -> body;
      case "seek-to-poll" -> Wrappers.caught(body, log + Clients.SEEK_TO_POLL);
      case "rewind" ->
          Wrappers.caught(
              body, log + (buffered ? "buffer.clear();\n" : "") + Clients.rewind(worker));
      default -> Wrappers.caught(body, log);
    };
  }

  private static Code subscription(boolean commitsOnRevoke) {
    String listener =
        """
        , new ConsumerRebalanceListener() {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        consumer.commitSync();
        }
        ~
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        }\
        """;
    return Code.of(
        "consumer.subscribe(List.of(\"$\")$);", Event.TOPIC, commitsOnRevoke ? listener : "");
  }
}
