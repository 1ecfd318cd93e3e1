package example;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.springframework.stereotype.Component;

@Component
public class Bank {
  private final HttpClient http = HttpClient.newHttpClient();

  void charge(String order) {
    send(request(order).build());
  }

  void chargeOnce(String order) {
    send(request(order).header("Idempotency-Key", order).build());
  }

  private static HttpRequest.Builder request(String order) {
    return HttpRequest.newBuilder(URI.create("https://bank.example/charges"))
        .POST(HttpRequest.BodyPublishers.ofString(order));
  }

  private void send(HttpRequest request) {
    try {
      if (http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() >= 300) {
        throw new IOException("The bank refuses the request.");
      }
    } catch (IOException | InterruptedException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
