package com.example.listings;

import java.io.IOException;
import java.time.Duration;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;

class SearchClient {
  private static final MediaType JSON = MediaType.get("application/json");
  private final OkHttpClient http = new OkHttpClient.Builder().callTimeout(Duration.ofSeconds(5)).build();

  void put(String id, String document) throws IOException {
    Request request = new Request.Builder().url("https://search.example/listings/_doc/" + id).put(RequestBody.create(document, JSON)).build();
    http.newCall(request).execute().close();
  }
}
