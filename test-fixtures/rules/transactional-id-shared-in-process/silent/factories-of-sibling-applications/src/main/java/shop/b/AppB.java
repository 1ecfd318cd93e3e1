package shop.b;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class AppB {
  public static void main(String[] args) {
    SpringApplication.run(AppB.class, args);
  }
}
