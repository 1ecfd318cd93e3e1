import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ProducerFencedException;

public class Courier implements Runnable {
  private final Producer<String, String> out;
  private final Queue<String> letters;
  private final org.example.stats.Tally tally;

  public Courier(Producer<String, String> out, Queue<String> letters, org.example.stats.Tally tally) {
    this.tally = tally;
    this.out = out;
    this.letters = letters;
  }

  @Override
  public void run() {
    try {
      out.beginTransaction();
      List<Future<RecordMetadata>> receipts = new ArrayList<>();
      for (String letter : letters) {
        receipts.add(out.send(new ProducerRecord<>("letters", letter)));
      }
      for (int i = 0; i < receipts.size(); i++) {
        receipts.get(i).get(5, TimeUnit.SECONDS); // expect: redundant-flush-or-get-in-transaction (info)
      }
      out.commitTransaction();
      tally.bump(receipts.size());
    } catch (ProducerFencedException e) {
      throw new IllegalStateException(e);
    } catch (KafkaException e) {
      out.abortTransaction();
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      out.abortTransaction();
      throw new IllegalStateException(e);
    } catch (ExecutionException e) {
      out.abortTransaction();
      throw new IllegalStateException(e);
    } catch (TimeoutException e) {
      out.abortTransaction();
      throw new IllegalStateException(e);
    }
  }
}
