package com.cellarbook.repaired.plain

import java.time.Duration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking

/** Puts returned bottles back on a shelf. */
class ReturnsDesk(private val cellar: Cellar) {
    fun run() {
        consumerOf("returns-desk-v2").use { consumer ->
            consumer.subscribe(listOf("bottles-returned-v2"))
            while (true) {
                for (bottle in consumer.poll(Duration.ofSeconds(1))) {
                    runBlocking(Dispatchers.IO) {
                        cellar.move(bottle.key(), bottle.value())
                    }
                }
                consumer.commitSync()
            }
        }
    }
}
