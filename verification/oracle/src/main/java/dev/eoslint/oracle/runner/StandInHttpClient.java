package dev.eoslint.oracle.runner;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;

/** Takes the place of the JDK's {@code HttpClient}. Responses have a status and nothing else. */
public final class StandInHttpClient {

  private final Life life;
  private final RemoteService service;

  StandInHttpClient(Life life, RemoteService service) {
    this.life = life;
    this.service = service;
  }

  public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException {
    Optional<String> key = request.headers().firstValue(RemoteService.KEY_HEADER);
    int status = service.post(life, request.uri(), key, bodyOf(request));
    return Proxies.of(
        HttpResponse.class,
        (method, arguments) -> {
          if (!method.getName().equals("statusCode")) {
            throw Proxies.notModelled(method);
          }
          return status;
        });
  }

  public <T> Future<HttpResponse<T>> sendAsync(
      HttpRequest request, HttpResponse.BodyHandler<T> handler) {
    return new LateExecutor(life).submit(() -> send(request, handler));
  }

  /** The publisher of a string publishes on the caller's thread. */
  private static String bodyOf(HttpRequest request) {
    StringBuilder body = new StringBuilder();
    Flow.Subscriber<ByteBuffer> reader =
        Proxies.of(
            Flow.Subscriber.class,
            (method, arguments) -> {
              if (method.getName().equals("onSubscribe")) {
                ((Flow.Subscription) arguments[0]).request(Long.MAX_VALUE);
              } else if (method.getName().equals("onNext")) {
                body.append(StandardCharsets.UTF_8.decode((ByteBuffer) arguments[0]));
              }
              return null;
            });
    request.bodyPublisher().orElseThrow().subscribe(reader);
    return body.toString();
  }
}
