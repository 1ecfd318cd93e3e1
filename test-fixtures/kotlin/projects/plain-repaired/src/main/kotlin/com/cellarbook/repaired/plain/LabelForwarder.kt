package com.cellarbook.repaired.plain

import java.time.Duration
import org.apache.kafka.clients.producer.ProducerRecord

/** Orders a label for each filled bottle. */
object LabelForwarder {
    @JvmStatic
    fun main(args: Array<String>) {
        newProducer().use { producer ->
            consumerOf("label-forwarder-v2").use { consumer ->
                consumer.subscribe(listOf("bottles-filled-v2"))
                while (true) {
                    for (bottle in consumer.poll(Duration.ofSeconds(1))) {
                        val label = ProducerRecord("labels-ordered-v2", bottle.key(), bottle.value().uppercase())
                        producer.send(label).get()
                    }
                    consumer.commitSync()
                }
            }
        }
    }
}
