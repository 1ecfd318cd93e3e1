package orchard;

import java.sql.SQLException;
import java.util.concurrent.BlockingQueue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

class Porter implements Runnable {
  private final BlockingQueue<SinkRecord> ramp;
  private final Cellar cellar;

  Porter(BlockingQueue<SinkRecord> ramp, Cellar cellar) {
    this.ramp = ramp;
    this.cellar = cellar;
  }

  @Override
  public synchronized void run() {
    try {
      while (!ramp.isEmpty()) {
        cellar.store(ramp.peek());
        ramp.remove();
      }
    } catch (SQLException failure) {
      throw new ConnectException(failure);
    }
  }
}
