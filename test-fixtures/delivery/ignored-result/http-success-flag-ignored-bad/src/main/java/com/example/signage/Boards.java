package com.example.signage;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

class Boards {
  private final HttpClient client = HttpClient.newHttpClient();

  boolean show(String board, String text) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder()
        .uri(URI.create("https://signage.example/boards/" + board + "/text"))
        .timeout(Duration.ofSeconds(3))
        .PUT(HttpRequest.BodyPublishers.ofString(text))
        .build();
    int status = client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    return status / 100 == 2;
  }
}
