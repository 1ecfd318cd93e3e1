package example.library;

import java.util.function.BiConsumer;
import org.springframework.kafka.support.SendResult;

class Outcome implements BiConsumer<SendResult<String, String>, Throwable> {
  @Override
  public void accept(SendResult<String, String> result, Throwable failure) {
    if (failure == null) {
      var metadata = result.getRecordMetadata();
      long offset = metadata.offset();
      System.out.println(describe(offset));
    }
  }

  private static String describe(long offset) {
    return "stored at " + offset;
  }
}
