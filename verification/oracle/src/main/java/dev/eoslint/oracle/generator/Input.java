package dev.eoslint.oracle.generator;

/** The parameter that holds a record, and the expressions for its parts. */
enum Input {
  RECORD(
      "ConsumerRecord<String, String>",
      "record",
      "record.key()",
      "Long.parseLong(record.value())",
      "record.value()"),
  PAYMENT(
      "Payment", "payment", "payment.id()", "payment.amount()", "String.valueOf(payment.amount())");

  final String type;
  final String variable;
  final String id;
  final String amount;
  final String text;

  Input(String type, String variable, String id, String amount, String text) {
    this.type = type;
    this.variable = variable;
    this.id = id;
    this.amount = amount;
    this.text = text;
  }

  String parameter() {
    return type + " " + variable;
  }

  /** Returns an expression that is meant to be the same for an event and for no other. */
  String key(Dice dice) {
    boolean coordinates = this == RECORD && dice.maybe(50, "key-from-coordinates");
    String slip = dice.slip(coordinates ? "key-without-partition" : "random-key");
    return switch (slip) {
      case "random-key" -> "UUID.randomUUID().toString()";
      case "key-without-partition" -> "record.topic() + \"-\" + record.offset()";
      default ->
          coordinates
              ? "record.topic() + \"-\" + record.partition() + \"-\" + record.offset()"
              : id;
    };
  }
}
