package dev.eoslint.analyzer.dialect.effect.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaTest {
  private static final String INBOX = "\nCREATE TABLE inbox (id INT PRIMARY KEY);";

  @ParameterizedTest
  @ValueSource(strings = {"'", "\"", "/*", "("})
  void namesWhatIsNeverClosed(String opening) {
    assertThat(new Schema().read("SELECT " + opening + INBOX)).hasValue("SELECT ".length());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 'it\\'s';",
        "SELECT 'C:\\';",
        "# it's old\n;",
        "SELECT $body$ it's $body$;"
      })
  void readsPastTheLoneQuotesOfMySqlAndPostgreSql(String statement) {
    Schema schema = new Schema();

    assertThat(schema.read(statement + INBOX)).isEmpty();
    assertThat(schema.hasKeyWithin("inbox", List.of("id"))).contains(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNLOGGED", "OR REPLACE", "CACHED"})
  void readsATableWithOptions(String options) {
    Schema schema = new Schema();

    schema.read("CREATE " + options + " TABLE staging (id INT);");

    assertThat(schema.hasKeyWithin("staging", List.of("id"))).contains(false);
  }
}
