package com.cellarbook.repaired.listeners

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@Component
class PlanListener(private val members: Members) {
    @KafkaListener(topics = ["trials-ended-v2"], groupId = "plans-v2")
    fun onTrialEnd(member: String) {
        runBlocking(Dispatchers.IO) {
            members.changePlan(member)
        }
    }
}
