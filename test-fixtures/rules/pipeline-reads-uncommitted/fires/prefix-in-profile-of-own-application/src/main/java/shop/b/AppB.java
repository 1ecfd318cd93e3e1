package shop.b;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;

@SpringBootApplication
public class AppB {
  public static void main(String[] args) {
    new SpringApplicationBuilder(AppB.class).profiles("billing").run(args);
  }
}
