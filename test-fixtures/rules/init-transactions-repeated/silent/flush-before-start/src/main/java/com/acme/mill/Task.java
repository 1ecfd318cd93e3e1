package com.acme.mill;

import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.Producer;

class Task {
    void start(Producer<String, String> producer, BooleanSupplier pending) {
        flush(producer, pending);
        producer.initTransactions();
    }

    void flush(Producer<String, String> producer, BooleanSupplier pending) {
        if (pending.getAsBoolean()) {
            producer.commitTransaction();
        }
    }
}
