package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Event;

/** A poll loop that sends and commits its offsets in Kafka transactions. */
final class TransactionalLoop {

  private static final String NEW_OFFSETS =
      "Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();";

  private final Dice dice;
  private final ClassDraft worker;
  private final Work work;
  private final Unit unit = new Unit();

  TransactionalLoop(Draft draft) {
    this.dice = draft.dice;
    this.worker = draft.newClass("Worker", "");
    this.work = new Work(draft);
  }

  void compose() {
    Clients.consumer(worker, false);
    Clients.producer(worker, true);
    Code body =
        switch (dice.pick("per-poll", "per-poll", "per-poll", "per-record", "per-partition")) {
          case "per-poll" -> perPoll();
          case "per-record" -> perRecord();
          default -> perPartition();
        };
    Clients.run(
        worker,
        Code.of("producer.initTransactions();\nconsumer.subscribe(List.of(\"$\"));", Event.TOPIC),
        Code.of("if (records.isEmpty()) {\ncontinue;\n}\n$", body),
        Code.of("consumer.close();"));
  }

  private Code record(boolean inOwnLoop) {
    Scope scope = Scope.of(worker, unit);
    Code body = work.compose(inOwnLoop ? scope.exitingBy("continue;") : scope);
    if (dice.chance(25) && dice.slips("seen-in-memory")) {
      worker.create("Set<String>", "seen", "new HashSet<>()");
      return Code.of("if (seen.add(record.key())) {\n$\n}", body);
    }
    return body;
  }

  private Code perPoll() {
    String careful = dice.pick("next-offsets", "offsets-in-loop", "offsets-of-slices", "positions");
    String style = dice.slipOr(careful, "offsets-put-if-absent", "offsets-of-last-record");
    Code body = record(true);
    Code before = Code.NONE;
    Code after = Code.NONE;
    switch (style) {
      case "next-offsets" -> {}
      case "offsets-of-slices" ->
          after =
              Clients.eachPartition(
                  Code.of("offsets.put(partition, $);", Clients.offsetAfter("last", dice)));
      case "positions" ->
          after =
              Code.of(
                  """
                  for (TopicPartition partition : consumer.assignment()) {
                  offsets.put(partition, new OffsetAndMetadata(consumer.position(partition)));
                  }\
                  """);
      default ->
          before =
              Code.of(
                  "$\noffsets.$($, $);",
                  style.equals("offsets-of-last-record") ? "offsets.clear();" : "",
                  style.equals("offsets-put-if-absent") ? "putIfAbsent" : "put",
                  Clients.PARTITION,
                  Clients.offsetAfter("record", dice));
    }
    Code loop = Code.of(Clients.EACH_RECORD, "records", before.then(body));
    return style.equals("next-offsets")
        ? transaction(loop, "records.nextOffsets()", true)
        : transaction(Code.of(NEW_OFFSETS).then(loop).then(after), "offsets", true);
  }

  private Code perRecord() {
    Code transaction = transaction(record(false), offsets(Clients.PARTITION, "record"), false);
    return Code.of(Clients.EACH_RECORD, "records", transaction);
  }

  private Code perPartition() {
    Code loop = Code.of(Clients.EACH_RECORD, "slice", record(true));
    return Clients.eachPartition(transaction(loop, offsets("partition", "last"), false));
  }

  private String offsets(String partition, String record) {
    return dice.slips("offsets-of-whole-poll")
        ? "records.nextOffsets()"
        : "Map.of(" + partition + ", " + Clients.offsetAfter(record, dice) + ")";
  }

  private Code transaction(Code body, String offsets, boolean wholePoll) {
    Code send = Code.of("producer.sendOffsetsToTransaction($, consumer.groupMetadata());", offsets);
    Code commit = Code.of("producer.commitTransaction();");
    Code byConsumer = Code.of("consumer.commitSync($);", offsets);
    Code end =
        switch (dice.slip("consumer-commits-after", "consumer-commits-before", "offsets-apart")) {
          case "consumer-commits-after" -> commit.then(byConsumer);
          case "consumer-commits-before" -> byConsumer.then(commit);
          case "offsets-apart" ->
              Code.of("$\nproducer.beginTransaction();\n$\n$", commit, send, commit);
          default -> send.then(commit);
        };
    return handled(
        Code.of("producer.beginTransaction();\n$", unit.around(body, end, dice)), wholePoll);
  }

  private Code handled(Code transaction, boolean wholePoll) {
    String careful =
        dice.pick(
            "dies",
            "abort-rethrow",
            "abort-rewind",
            wholePoll ? "abort-seek" : "abort-rewind",
            "abort-retry");
    String style =
        wholePoll
            ? dice.slipOr(careful, "abort-only", "retry-and-rewind", "seek-one-partition")
            : dice.slipOr(
                careful, "abort-only", "rewind-without-break", "abort-seek", "abort-break");
    String leave = wholePoll ? "" : "\nbreak;";
    return switch (style) {
      case "dies" -> transaction;
      case "abort-rethrow" -> aborted(transaction, "throw e;");
      case "abort-rewind" -> aborted(transaction, Clients.rewind(worker) + leave);
      case "abort-seek" -> aborted(transaction, Clients.SEEK_TO_POLL + leave);
      case "abort-retry" -> retried(transaction, "");
      case "retry-and-rewind" -> retried(transaction, Clients.rewind(worker));
      case "rewind-without-break" -> aborted(transaction, Clients.rewind(worker));
      case "seek-one-partition" ->
          aborted(
              transaction,
              """
              ConsumerRecord<String, String> first = records.iterator().next();
              consumer.seek(new TopicPartition(first.topic(), first.partition()), first.offset());\
              """);
      case "abort-break" -> aborted(transaction, "break;");
      default -> aborted(transaction, "log.error(\"Aborted\", e);");
    };
  }

  private static Code retried(Code transaction, String recovery) {
    return Code.of(
        "for (int round = 1; ; round++) {\n$\n}",
        aborted(
            transaction.then(Code.of("break;")), "if (round == 3) {\nthrow e;\n}\n" + recovery));
  }

  private static Code aborted(Code transaction, String recovery) {
    return Code.of(
        """
        try {
        $
        } catch (ProducerFencedException | InvalidProducerEpochException \
        | OutOfOrderSequenceException | AuthorizationException | TimeoutException e) {
        throw e;
        } catch (Exception e) {
        producer.abortTransaction();
        $
        }\
        """,
        transaction,
        recovery);
  }
}
