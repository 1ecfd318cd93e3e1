package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class App {
  public static void main(String[] args) {
    System.setProperty(
        "spring.kafka.producer.transaction-id-prefix", "shop-" + System.getenv("POD_NAME") + "-");
    SpringApplication.run(App.class, args);
  }
}
