package port.yard;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.PropertySource;

@SpringBootApplication
@PropertySource("classpath:yard.properties")
public class Yard {
  public static void main(String[] args) {
    SpringApplication.run(Yard.class, args);
  }
}
