package dev.eoslint.stores;

/** Follows the advice on transaction managers that comes in words, without code. */
record ManagerEdits(Wiring wiring) {

  /** Returns the class with the bean methods, changed as {@code fix} says. */
  String follow(String fix, String source) {
    String edited = source;
    if (fix.contains("'transactionManager' another name")
        || fix.contains("Rename this bean to kafkaTransactionManager")) {
      edited = edited.replace("?> transactionManager(", "?> kafkaTransactionManager(");
    }
    if (fix.contains("Add @Primary")) {
      edited = edited.replaceFirst("@Bean (\\w+ " + wiring.manager() + "\\()", "@Bean @Primary $1");
    }
    if (fix.contains("bean named transactionManager") && !edited.contains(" transactionManager(")) {
      edited = Bean.withMember(edited, wiring.primaryManager());
    }
    return edited;
  }
}
