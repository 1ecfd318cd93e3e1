package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

@Service
public class Receipts {
  @Autowired Sink s;

  public void put(String order) {
    s.put(order);
  }
}
