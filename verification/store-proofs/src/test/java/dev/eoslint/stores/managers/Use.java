package dev.eoslint.stores.managers;

/** A way in which a listener asks for a transaction manager. */
enum Use {
  UNNAMED("@Transactional"),
  DEFAULT_NAME("@Transactional(\"transactionManager\")"),
  KAFKA_NAME("@Transactional(\"kafkaTransactionManager\")"),
  OTHER_NAME("@Transactional(\"other\")"),
  JTA("@jakarta.transaction.Transactional"),
  REPOSITORY(""),
  TEMPLATE(""),
  /** Injects the manager under a name that no bean has. */
  MANAGER(""),
  /** Injects the manager under the name {@code transactionManager}. */
  NAMESAKE("");

  private final String annotation;

  Use(String annotation) {
    this.annotation = annotation;
  }

  boolean fits(Starter starter) {
    return this != REPOSITORY || !starter.entity().isEmpty();
  }

  /** Returns whether it names a manager other than the default one of the database. */
  boolean namesAnother() {
    return this == KAFKA_NAME || this == OTHER_NAME;
  }

  boolean isInjection() {
    return this == TEMPLATE || this == MANAGER || this == NAMESAKE;
  }

  String className() {
    return "Listener" + name();
  }

  String source(Starter starter) {
    String store =
        starter == Starter.NONE ? "" : "  @Autowired %s store;\n".formatted(starter.client);
    String inTemplate = ".executeWithoutResult(status -> {\n      " + starter.write + "\n    });";
    String fields =
        switch (this) {
          case REPOSITORY -> "  @Autowired Seats seats;\n";
          case TEMPLATE -> store + "  @Autowired TransactionTemplate transactions;\n";
          case MANAGER -> store + "  @Autowired PlatformTransactionManager manager;\n";
          case NAMESAKE -> store + "  @Autowired PlatformTransactionManager transactionManager;\n";
          default -> store;
        };
    String body =
        switch (this) {
          case REPOSITORY -> "seats.deleteAll();";
          case TEMPLATE -> "transactions" + inTemplate;
          case MANAGER -> "new TransactionTemplate(manager)" + inTemplate;
          case NAMESAKE -> "new TransactionTemplate(transactionManager)" + inTemplate;
          default -> starter.write;
        };
    return """
    @Component
    public class %s {
    %s
      @KafkaListener(topics = "released", groupId = "seats")
      %s
      public void on(String id) {
        %s
      }
    }
    """
        .formatted(className(), fields, annotation, body);
  }
}
