package com.cellarbook.listeners

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.launch
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@Component
class PlanListener(private val members: Members) {
    private val scope = CoroutineScope(SupervisorJob() + Dispatchers.IO)

    @KafkaListener(topics = ["trials-ended"], groupId = "plans")
    fun onTrialEnd(member: String) {
        scope.launch { // expect: auto-commit-with-async-processing
            members.changePlan(member)
        }
    }
}
