package port;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class Port {
  public static void main(String[] args) {
    SpringApplication.run(Port.class, args);
  }
}
