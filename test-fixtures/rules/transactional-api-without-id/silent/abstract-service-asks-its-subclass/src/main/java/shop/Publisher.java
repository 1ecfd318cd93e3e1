package shop;

import org.springframework.stereotype.Service;

@Service
public class Publisher extends Base {
  @Override
  protected String prefix() {
    return "shop-" + System.getenv("POD_NAME") + "-";
  }
}
