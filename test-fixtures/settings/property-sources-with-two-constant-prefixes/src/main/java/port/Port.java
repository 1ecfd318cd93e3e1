package port;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.PropertySource;

@SpringBootApplication
@PropertySource("classpath:port.properties")
public class Port {
  public static void main(String[] args) {
    SpringApplication.run(Port.class, args);
  }
}
