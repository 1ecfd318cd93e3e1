package com.cellarbook.plain

import java.time.Duration
import org.apache.kafka.clients.producer.ProducerRecord

/** Orders a label for each filled bottle. */
object LabelForwarder {
    @JvmStatic
    fun main(args: Array<String>) {
        newProducer().use { producer ->
            consumerOf("label-forwarder").use { consumer ->
                consumer.subscribe(listOf("bottles-filled"))
                while (true) {
                    for (bottle in consumer.poll(Duration.ofSeconds(1))) {
                        val label = ProducerRecord("labels-ordered", bottle.key(), bottle.value().uppercase())
                        producer.send(label) // expect: unchecked-send
                    }
                    consumer.commitSync()
                }
            }
        }
    }
}
