package port.quay;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.PropertySource;

@SpringBootApplication
@PropertySource("classpath:quay.properties")
public class Quay {
  public static void main(String[] args) {
    SpringApplication.run(Quay.class, args);
  }
}
