package com.acme.thumbnailfeeder;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

final class ThumbnailApi {
  private final HttpClient http = HttpClient.newHttpClient();

  void store(String id, String json) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://media/thumbnails/" + id))
        .PUT(HttpRequest.BodyPublishers.ofString(json))
        .build();
    int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    if (status / 100 != 2) {
      throw new IOException("HTTP " + status + " for " + id);
    }
  }
}
