package com.acme.picklistapp;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

final class WarehouseApi {
  private final HttpClient http = HttpClient.newHttpClient();

  void upload(String id, String json) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://warehouse/pick-lists/" + id))
        .PUT(HttpRequest.BodyPublishers.ofString(json))
        .build();
    int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    if (status / 100 != 2) {
      throw new IOException("HTTP " + status + " for " + id);
    }
  }
}
