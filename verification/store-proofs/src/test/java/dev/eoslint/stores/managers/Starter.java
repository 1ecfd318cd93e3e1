package dev.eoslint.stores.managers;

/** A starter of Spring Boot for a database, and how a listener writes with it. */
enum Starter {
  JDBC("jdbc", "JdbcTemplate", "store.update(\"UPDATE seat SET free = TRUE WHERE id = ?\", id);"),
  JPA(
      "data-jpa",
      "EntityManager",
      "store.createQuery(\"UPDATE Seat SET free = TRUE WHERE id = ?1\").setParameter(1, id).executeUpdate();"),
  DATA_JDBC("data-jdbc", JDBC.client, JDBC.write),
  JOOQ("jooq", "DSLContext", "store.execute(\"UPDATE seat SET free = TRUE WHERE id = ?\", id);"),
  MYBATIS("", "SeatMapper", "store.release(id);"),
  MONGODB(
      "data-mongodb",
      "MongoTemplate",
      "store.remove(Query.query(Criteria.where(\"_id\").is(id)), \"seats\");"),
  NONE("", "", "");

  final String client;
  final String write;
  private final String suffix;

  Starter(String suffix, String client, String write) {
    this.suffix = suffix;
    this.client = client;
    this.write = write;
  }

  boolean isRelational() {
    return this != MONGODB && this != NONE;
  }

  /** Returns {@code group:artifact}, with a version if Spring Boot manages none. */
  String artifact(String boot) {
    if (this != MYBATIS) {
      return "org.springframework.boot:spring-boot-starter" + (this == NONE ? "" : "-" + suffix);
    }
    String version =
        switch (boot.charAt(0)) {
          case '2' -> "2.3.2";
          case '3' -> "3.0.5";
          default -> "4.0.0";
        };
    return "org.mybatis.spring.boot:mybatis-spring-boot-starter:" + version;
  }

  /** Returns the class that is stored, or nothing if the starter has no repositories. */
  String entity() {
    return switch (this) {
      case JPA -> "@Entity\npublic class Seat {\n  @Id String id;\n  boolean free;\n}\n";
      case DATA_JDBC, MONGODB ->
          "public class Seat {\n  @org.springframework.data.annotation.Id String id;\n  boolean free;\n}\n";
      default -> "";
    };
  }

  /** Returns the bean method of its usual manager, with {@code %s} for the name. */
  String manager() {
    return switch (this) {
      case JPA ->
          "JpaTransactionManager %s(EntityManagerFactory factory) {\n  return new JpaTransactionManager(factory);\n}\n";
      case MONGODB ->
          "MongoTransactionManager %s(MongoDatabaseFactory factory) {\n  return new MongoTransactionManager(factory);\n}\n";
      default ->
          "PlatformTransactionManager %s(DataSource source) {\n  return new DataSourceTransactionManager(source);\n}\n";
    };
  }
}
