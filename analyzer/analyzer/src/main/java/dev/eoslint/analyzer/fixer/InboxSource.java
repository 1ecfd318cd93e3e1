package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.InboxClass.Client;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the source of an inbox class. It compiles with Java 8, and its SQL is standard. */
record InboxSource(InboxClass inbox) {
  private static final Pattern BLANK = Pattern.compile("\\$\\{(\\w+)}");

  /**
   * Returns the class. A line such as {@code #jpa} in the template starts a part for one form.
   *
   * @param namesBean whether the bean needs a name of its own, since another class has its name
   */
  String java(boolean namesBean) {
    List<String> parts = new ArrayList<>(List.of("#all", isJdbc() ? "#jdbc" : "#jpa"));
    if (inbox.awaitsMigrations()) {
      parts.add("#boot");
    }
    StringBuilder source = new StringBuilder();
    boolean wanted = true;
    for (String line : template().lines().toList()) {
      if (line.startsWith("#")) {
        wanted = parts.contains(line);
      } else if (wanted) {
        source.append(line).append('\n');
      }
    }
    Map<String, String> values = values(namesBean);
    return BLANK
        .matcher(source)
        .replaceAll(
            blank -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(blank.group(1)))));
  }

  private boolean isJdbc() {
    return inbox.client() == Client.JDBC;
  }

  private Map<String, String> values(boolean namesBean) {
    return Map.of(
        "package",
        inbox.packageName().isEmpty() ? "" : "package " + inbox.packageName() + ";\n\n",
        "imports",
        imports().sorted().map("import %s;"::formatted).collect(Collectors.joining("\n")),
        "name",
        inbox.name(),
        "bean",
        namesBean ? "(\"%s.%s\")".formatted(inbox.packageName(), inbox.name()) : "",
        "qualifier",
        inbox.qualifier().map(bean -> "@Qualifier(\"%s\") ".formatted(escaped(bean))).orElse(""),
        "table",
        inbox.table(),
        "createTable",
        InboxTable.of(inbox).createTable(),
        "createIndex",
        InboxTable.of(inbox).createIndex());
  }

  /** Returns the inside of a string literal in ASCII, which every source encoding reads alike. */
  private static String escaped(String text) {
    return text.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .chars()
        .mapToObj(each -> each < 0x80 ? Character.toString(each) : "\\u%04x".formatted(each))
        .collect(Collectors.joining());
  }

  private Stream<String> imports() {
    List<String> imports =
        new ArrayList<>(
            List.of(
                "java.lang.reflect.UndeclaredThrowableException",
                "java.sql.Connection",
                "java.sql.SQLException",
                "java.sql.Savepoint",
                "java.time.Duration",
                "org.apache.kafka.clients.consumer.ConsumerRecord",
                "org.springframework.beans.factory.SmartInitializingSingleton",
                "org.springframework.dao.DataAccessException",
                "org.springframework.dao.DuplicateKeyException",
                "org.springframework.jdbc.BadSqlGrammarException",
                "org.springframework.jdbc.core.JdbcTemplate",
                "org.springframework.kafka.support.KafkaUtils",
                "org.springframework.stereotype.Component",
                "org.springframework.transaction.TransactionStatus",
                "org.springframework.transaction.support.TransactionTemplate",
                "org.springframework.util.Assert"));
    String jpa =
        inbox.client() == Client.JAVAX_PERSISTENCE ? "javax.persistence." : "jakarta.persistence.";
    imports.addAll(
        isJdbc()
            ? List.of(
                "javax.sql.DataSource",
                "org.springframework.jdbc.datasource.DataSourceTransactionManager")
            : List.of(
                jpa + "EntityManagerFactory", "org.springframework.orm.jpa.JpaTransactionManager"));
    if (inbox.awaitsMigrations()) {
      imports.add("org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization");
    }
    if (inbox.qualifier().isPresent()) {
      imports.add("org.springframework.beans.factory.annotation.Qualifier");
    }
    return imports.stream();
  }

  private static String template() {
    try (InputStream in = InboxSource.class.getResourceAsStream("KafkaInbox.java.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
