package com.acme;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;

final class Tx implements AutoCloseable {
    private final Producer<String, String> producer;
    private boolean finished;
    private Tx(Producer<String, String> producer) { this.producer = producer; }
    static Tx begin(Producer<String, String> producer) { producer.beginTransaction(); return new Tx(producer); } // expect: transaction-not-completed (unproven)
    void commit() {
        try { producer.commitTransaction(); }
        catch (ProducerFencedException | InvalidProducerEpochException | OutOfOrderSequenceException | AuthorizationException | TimeoutException | InterruptException e) { finished = true; throw e; }
        finished = true;
    }
    @Override public void close() { if (!finished) producer.abortTransaction(); }
}
