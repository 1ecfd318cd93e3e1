package ferry;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

@Component
class Names {
  @Value("${ferry.tx.prefix}")
  String prefix;
}
