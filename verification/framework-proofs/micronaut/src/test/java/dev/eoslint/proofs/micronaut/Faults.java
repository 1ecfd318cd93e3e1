package dev.eoslint.proofs.micronaut;

import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** Lets a test fail or hold the processing of a record. */
@Singleton
public class Faults {

  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final CountDownLatch held = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  /** Throws the first time that it gets "fails", and waits when it gets "holds". */
  public void pass(String value) throws InterruptedException {
    if (value.equals("fails") && failed.add(value)) {
      throw new IllegalStateException("The service is down");
    } else if (value.equals("holds")) {
      held.countDown();
      released.await();
    }
  }

  public boolean isHolding() {
    return held.getCount() == 0;
  }

  public void release() {
    released.countDown();
  }
}
