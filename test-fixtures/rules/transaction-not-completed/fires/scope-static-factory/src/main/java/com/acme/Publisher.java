package com.acme;

import java.util.Queue;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;

public class Publisher {
    public void publish(Producer<String, String> producer, Queue<String> values) {
        while (!values.isEmpty()) {
            try (Tx tx = Tx.begin(producer)) {
                producer.send(new ProducerRecord<>("out", values.peek()));
                tx.commit();
                values.remove();
            } catch (ProducerFencedException | InvalidProducerEpochException | OutOfOrderSequenceException | AuthorizationException | TimeoutException | InterruptException e) {
                throw e;
            } catch (RuntimeException e) { // expect: unchecked-send (info)
                System.err.println("retrying: " + e);
            }
        }
    }
}
