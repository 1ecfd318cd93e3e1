package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

@Component
@Primary
public class Logged implements Handler {
  @Autowired private Handler delegate;

  public void handle(String id) {
    delegate.handle(id);
  }
}
