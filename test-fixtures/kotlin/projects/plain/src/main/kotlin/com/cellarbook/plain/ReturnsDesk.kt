package com.cellarbook.plain

import java.time.Duration
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.launch

/** Puts returned bottles back on a shelf. */
class ReturnsDesk(private val cellar: Cellar) {
    private val scope = CoroutineScope(Dispatchers.IO)

    fun run() {
        consumerOf("returns-desk", autoCommit = true).use { consumer ->
            consumer.subscribe(listOf("bottles-returned"))
            while (true) {
                for (bottle in consumer.poll(Duration.ofSeconds(1))) {
                    scope.launch { // expect: auto-commit-with-async-processing
                        cellar.move(bottle.key(), bottle.value())
                    }
                }
            }
        }
    }
}
