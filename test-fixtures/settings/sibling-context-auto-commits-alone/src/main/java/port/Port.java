package port;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

@SpringBootConfiguration
public class Port {
  public static void main(String[] args) {
    SpringApplicationBuilder parent = new SpringApplicationBuilder();
    parent.sources(Port.class);
    parent.child(port.quay.Quay.class).run(args);
    parent.child(port.yard.Yard.class).run(args);
  }
}
