package dev.eoslint.oracle.runner;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.AbstractClientHttpRequest;
import org.springframework.http.client.ClientHttpResponse;

/** A request of Spring's {@code RestClient} that goes to the remote service in memory. */
final class StandInRequest extends AbstractClientHttpRequest {

  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private final Life life;
  private final RemoteService service;
  private final URI uri;
  private final HttpMethod method;

  StandInRequest(Life life, RemoteService service, URI uri, HttpMethod method) {
    this.life = life;
    this.service = service;
    this.uri = uri;
    this.method = method;
  }

  @Override
  public HttpMethod getMethod() {
    return method;
  }

  @Override
  public URI getURI() {
    return uri;
  }

  @Override
  protected OutputStream getBodyInternal(HttpHeaders headers) {
    return body;
  }

  @Override
  protected ClientHttpResponse executeInternal(HttpHeaders headers) throws IOException {
    Optional<String> key = Optional.ofNullable(headers.getFirst(RemoteService.KEY_HEADER));
    int status = service.post(life, uri, key, body.toString(StandardCharsets.UTF_8));
    return Proxies.of(
        ClientHttpResponse.class,
        (call, arguments) ->
            switch (call.getName()) {
              case "getStatusCode" -> HttpStatusCode.valueOf(status);
              case "getStatusText" -> "";
              case "getHeaders" -> new HttpHeaders();
              case "getBody" -> InputStream.nullInputStream();
              case "close" -> null;
              default -> throw Proxies.notModelled(call);
            });
  }
}
