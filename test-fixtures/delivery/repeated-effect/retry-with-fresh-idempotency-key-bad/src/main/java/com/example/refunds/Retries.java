package com.example.refunds;

import org.springframework.web.client.RestClientException;

final class Retries {
  static void run(int maxAttempts, Runnable action) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        action.run();
        return;
      } catch (RestClientException e) {
        if (attempt == maxAttempts) {
          throw e;
        }
        Thread.sleep(100L * attempt);
      }
    }
  }
}
