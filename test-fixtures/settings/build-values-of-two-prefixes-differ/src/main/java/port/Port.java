package port;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

@SpringBootConfiguration
public class Port {
  public static void main(String[] args) {
    new SpringApplicationBuilder(Port.class)
        .child(port.quay.Quay.class)
        .sibling(port.yard.Yard.class)
        .run(args);
  }
}
