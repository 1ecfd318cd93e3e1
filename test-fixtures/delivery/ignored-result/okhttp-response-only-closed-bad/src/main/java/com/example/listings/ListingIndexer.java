package com.example.listings;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

public class ListingIndexer {
  private final SearchClient search = new SearchClient();

  public void index() throws IOException {
    try (var consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("listings"));
      while (true) {
        for (var listing : consumer.poll(Duration.ofSeconds(1))) {
          search.put(listing.key(), listing.value());
        }
        consumer.commitSync();
      }
    }
  }
}
