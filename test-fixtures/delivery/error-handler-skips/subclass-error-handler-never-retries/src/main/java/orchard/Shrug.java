package orchard;

import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.BackOff;

public class Shrug extends DefaultErrorHandler {
  public Shrug(BackOff patience) {
    super(patience);
  }
}
