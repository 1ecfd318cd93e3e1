package shop;

import org.springframework.web.bind.annotation.RestController;

@RestController
public class Door extends Base {
  @Override
  protected void run(Runnable r) {
    kafka.executeInTransaction(
        t -> {
          r.run();
          return null;
        });
  }
}
