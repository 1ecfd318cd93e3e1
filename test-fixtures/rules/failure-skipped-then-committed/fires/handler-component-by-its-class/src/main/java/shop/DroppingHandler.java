package shop;

import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.stereotype.Component;
import org.springframework.util.backoff.FixedBackOff;

@Component
public class DroppingHandler extends DefaultErrorHandler {
  DroppingHandler() {
    super((record, failure) -> System.err.println("Dropped " + record), new FixedBackOff(1000, 5)); // expect: failure-skipped-then-committed
  }
}
