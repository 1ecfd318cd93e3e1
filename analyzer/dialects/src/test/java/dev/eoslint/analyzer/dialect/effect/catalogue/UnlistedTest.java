package dev.eoslint.analyzer.dialect.effect.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnlistedTest {
  private static final Catalogue CATALOGUE = Catalogue.load();

  @ParameterizedTest
  @CsvSource({
    "org.redisson.api.RMap, putAsync, 2, ACTS",
    "org.redisson.api.RBucket, getAndDelete, 0, ACTS",
    "org.redisson.api.RBucket, setAsync, 1, ACTS",
    "org.redisson.api.RBucket, getName, 0, SEEMS_TO_READ",
    "redis.clients.jedis.Jedis, close, 0, HARMLESS",
    "jakarta.persistence.EntityManager, flush, 0, HARMLESS",
    "jakarta.persistence.EntityManager, runWithConnection, 1, ACTS",
    "okhttp3.Call, execute, 0, ACTS",
    "org.springframework.web.client.RestTemplate, doExecute, 4, DOUBTFUL",
    "org.bson.Document, remove, 1, HARMLESS"
  })
  void onlyWhatShowsToBeHarmlessIs(String type, String method, int count, Unlisted expected) {
    assertThat(Unlisted.of(CATALOGUE, type, method, count)).isEqualTo(expected);
  }
}
