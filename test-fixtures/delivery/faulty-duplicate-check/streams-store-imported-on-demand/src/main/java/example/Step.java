package example;

import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.*;

public class Step implements Processor<String, String, String, String> {
  private ProcessorContext<String, String> context;
  private KeyValueStore<String, String> store;
  @Override
  public void init(ProcessorContext<String, String> context) {
    this.context = context;
    this.store = context.getStateStore("state");
  }
  @Override
  public void process(Record<String, String> r) {
    if (store.get(r.key()) != null) {
      return;
    }
    store.put(r.key(), r.value());
    context.forward(r);
  }
}
