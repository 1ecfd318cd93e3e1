package com.example.couriers;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.util.Collector;

public class Geocode extends RichFlatMapFunction<String, String> {
  private transient HttpClient http;

  @Override
  public void open(OpenContext context) {
    http = HttpClient.newHttpClient();
  }

  @Override
  public void flatMap(String addressId, Collector<String> out) throws Exception {
    out.collect(addressId + ";" + locate(addressId));
  }

  private String locate(String addressId) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("https://geo.example/addresses/" + addressId)).timeout(Duration.ofSeconds(2)).GET().build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException("The geocoder answered " + response.statusCode());
    }
    return response.body();
  }
}
