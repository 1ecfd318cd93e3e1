package example.depot;

import org.springframework.cloud.openfeign.FallbackFactory;
import org.springframework.stereotype.Component;

@Component
public class Fallbacks implements FallbackFactory<Registry> {
  @Override
  public Registry create(Throwable cause) {
    return id -> cause.printStackTrace();
  }
}
