package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** With the header that a finding gives for its client, a retried request has one effect. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class PastedRequestsTest {
  private static final BootRelease BOOT =
      new BootRelease(
          "3.5.6",
          "com.squareup.okhttp3:okhttp:4.12.0",
          "org.apache.httpcomponents.client5:httpclient5",
          "org.springframework:spring-webflux",
          "org.springframework.cloud:spring-cloud-starter-openfeign:4.3.0");

  private static final String FIX = "/* fix */";

  /** Its variables have names that a snippet might choose. */
  private static final String LISTENER =
      """
      %s
      @Component
      public class %s {
        @Value("${gateway}") String url;
        %s

        @KafkaListener(topics = "${input}", groupId = "${input}-%s")
        public void on(ConsumerRecord<String, String> record) throws Exception {
          String id = record.key();
          String key = "%s " + id;
          var headers = record.headers();
          %s
          /* fault */
        }
      }
      """;

  private static final String FEIGN_INTERFACE =
      """
      import org.springframework.cloud.openfeign.FeignClient;
      import org.springframework.web.bind.annotation.PostMapping;
      import org.springframework.web.bind.annotation.RequestBody;
      import org.springframework.web.bind.annotation.RequestHeader;

      @FeignClient(name = "charges", url = "${gateway}")
      interface Charges {
        @PostMapping("/charges")
        void charge(@RequestBody String body /* parameter */);
      }
      """;

  private enum Client {
    REST_TEMPLATE(
        "org.springframework.web.client.RestTemplate org.springframework.http.HttpEntity org.springframework.http.HttpHeaders",
        "RestTemplate rest = new RestTemplate();",
        FIX + "\nrest.postForObject(url, key, String.class);"),
    REST_CLIENT(
        "org.springframework.web.client.RestClient",
        "RestClient rest = RestClient.create();",
        "rest.post().uri(url)" + FIX + ".body(key).retrieve().toBodilessEntity();"),
    WEB_CLIENT(
        "org.springframework.web.reactive.function.client.WebClient",
        "WebClient web = WebClient.create();",
        "web.post().uri(url)" + FIX + ".bodyValue(key).retrieve().toBodilessEntity().block();"),
    JDK(
        "java.net.URI java.net.http.HttpClient java.net.http.HttpRequest java.net.http.HttpResponse",
        "HttpClient http = HttpClient.newHttpClient();",
        """
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))/* fix */
            .POST(HttpRequest.BodyPublishers.ofString(key)).build();
        if (http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() != 200) {
          throw new IllegalStateException(key);
        }\
        """),
    OK_HTTP(
        "okhttp3.MediaType okhttp3.OkHttpClient okhttp3.Request okhttp3.RequestBody okhttp3.Response",
        "OkHttpClient http = new OkHttpClient();",
        """
        Request request = new Request.Builder().url(url)/* fix */
            .post(RequestBody.create(key, MediaType.get("text/plain"))).build();
        try (Response response = http.newCall(request).execute()) {
          if (!response.isSuccessful()) {
            throw new IllegalStateException(key);
          }
        }\
        """),
    APACHE(
        "org.apache.hc.client5.http.classic.methods.HttpPost org.apache.hc.client5.http.impl.classic.BasicHttpClientResponseHandler org.apache.hc.client5.http.impl.classic.CloseableHttpClient org.apache.hc.client5.http.impl.classic.HttpClients org.apache.hc.core5.http.io.entity.StringEntity",
        "CloseableHttpClient http = HttpClients.createDefault();",
        """
        HttpPost post = new HttpPost(url);
        post.setEntity(new StringEntity(key));
        /* fix */
        http.execute(post, new BasicHttpClientResponseHandler());\
        """),
    URL_CONNECTION(
        "java.net.HttpURLConnection java.net.URL",
        "",
        """
        HttpURLConnection connection = (HttpURLConnection) new URL(url).openConnection();
        connection.setRequestMethod("POST");
        connection.setDoOutput(true);
        /* fix */
        connection.getOutputStream().write(key.getBytes());
        if (connection.getResponseCode() != 200) {
          throw new IllegalStateException(key);
        }\
        """),
    FEIGN("", "@Autowired Charges charges;", "charges.charge(key" + FIX + ");");

    private final String imports;
    private final String field;
    private final String call;

    Client(String imports, String field, String call) {
      this.imports = imports;
      this.field = field;
      this.call = call;
    }

    String type() {
      return "With" + name().replace("_", "").toLowerCase(Locale.ROOT);
    }

    String source() {
      return LISTENER.formatted(
          imports.replaceAll("\\S+", "import $0;"), type(), field, this, this, call);
    }
  }

  @Test
  void eachClientSendsTheSameKeyInARetry(Broker broker, @TempDir Path folder) throws Exception {
    try (Gateway gateway = Gateway.start()) {
      PastedService service = create(broker, folder).with("gateway=" + gateway.address());
      List<Finding> findings = service.failing();
      for (Client client : Client.values()) {
        paste(client, codeFor(client, findings), service);
      }
      assertThat(service.failing()).isEmpty();
      service.add("Attempts", Faults.ATTEMPTS);
      for (Client client : Client.values()) {
        service.replace(client.type(), "/* fault */", Faults.FIRST_ATTEMPT);
      }
      Topic input = service.createTopic("");
      input.write("first", "second");

      AutoCloseable running = service.start();
      try (running) {
        for (Client client : Client.values()) {
          Group group = broker.group(input.name() + "-" + client);
          Until.holds(client + " has committed", () -> group.offset(input) == 2);
        }
      }

      assertThat(gateway.effects())
          .containsExactlyInAnyOrderElementsOf(
              Stream.of(Client.values())
                  .flatMap(client -> Stream.of(client + " first", client + " second"))
                  .toList());
    }
  }

  private static PastedService create(Broker broker, Path folder) {
    PastedService service = new PastedService(BOOT, broker, folder).transactional();
    service.add(
        "Wiring",
        "@Configuration @org.springframework.cloud.openfeign.EnableFeignClients class Wiring {}");
    service.add("Charges", FEIGN_INTERFACE);
    for (Client client : Client.values()) {
      service.add(client.type(), client.source());
    }
    return service;
  }

  private static String codeFor(Client client, List<Finding> findings) {
    List<Finding> own =
        findings.stream()
            .filter(each -> each.site().file().endsWith(client.type() + ".java"))
            .toList();
    assertThat(own).as("%s", client).hasSize(1);
    return PastedService.codeOf(own.get(0));
  }

  /** Pastes the code, and does what its comment asks for. */
  private static void paste(Client client, String code, PastedService service) {
    if (client == Client.REST_TEMPLATE) {
      String entity = between("Send them as ", ", or", code).replace("body", "key");
      service.replace(client.type(), "(url, key,", "(url, " + entity + ",");
    } else if (client == Client.FEIGN) {
      service.replace("Charges", "/* parameter */", ", " + between(": ", ", and pass", code));
    }
    service.replace(client.type(), FIX, (client == Client.FEIGN ? ", " : "") + code);
  }

  private static String between(String start, String end, String code) {
    assertThat(code).containsSubsequence(start, end);
    return code.substring(code.indexOf(start) + start.length(), code.indexOf(end));
  }
}
