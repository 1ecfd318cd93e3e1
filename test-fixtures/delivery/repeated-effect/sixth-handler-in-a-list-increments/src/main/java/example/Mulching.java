package example;

import org.springframework.stereotype.Component;

@Component
class Mulching implements Chore {
  @Override
  public void carryOut(String bed) {
    System.out.println(bed);
  }
}
