package com.cellarbook.plain

import java.time.Duration

/** Records where each bottle was put. */
class ShelfKeeper(private val cellar: Cellar) {
    fun run() = consumerOf("shelf-keeper").use { consumer ->
        consumer.subscribe(listOf("bottles-shelved"))
        while (!Thread.currentThread().isInterrupted) {
            consumer.poll(Duration.ofSeconds(1)).forEach { bottle ->
                runCatching { cellar.move(bottle.key(), bottle.value()) } // expect: failure-skipped-then-committed
                    .onFailure { println("Cannot move ${bottle.key()}: $it") }
            }
            consumer.commitSync()
        }
    }
}
