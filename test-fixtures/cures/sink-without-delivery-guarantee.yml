- name: adds the table option
  fixture: table-prefix-without-guarantee
  advice: sink.delivery-guarantee
  edits:
    - file: ReadingsJob.java
      old: "'meter-readings',"
      new: "'meter-readings', 'sink.delivery-guarantee' = 'exactly-once', 'properties.transaction.timeout.ms' = '900000',"

- name: asks for exactly-once
  fixture: prefix-without-guarantee
  advice: EXACTLY_ONCE
  edits:
    - file: ReadingsJob.java
      old: 'KafkaSink.<String>builder()'
      new: 'KafkaSink.<String>builder().setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE).setProperty("transaction.timeout.ms", "900000")'
    - file: ReadingsJob.java
      old: 'import org.apache.flink.api.common.eventtime.WatermarkStrategy;'
      new: "import org.apache.flink.api.common.eventtime.WatermarkStrategy;\nimport org.apache.flink.connector.base.DeliveryGuarantee;"

- name: asks for exactly-once without a timeout
  fixture: prefix-without-guarantee
  advice: EXACTLY_ONCE
  stays: true
  edits:
    - file: ReadingsJob.java
      old: 'KafkaSink.<String>builder()'
      new: 'KafkaSink.<String>builder().setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)'
    - file: ReadingsJob.java
      old: 'import org.apache.flink.api.common.eventtime.WatermarkStrategy;'
      new: "import org.apache.flink.api.common.eventtime.WatermarkStrategy;\nimport org.apache.flink.connector.base.DeliveryGuarantee;"

- name: lets a failed send restart the job
  fixture: failures-only-logged
  advice: Remove the call
  edits:
    - {file: ReadingsJob.java, old: 'producer.setLogFailuresOnly(true);', new: ''}

- name: asks for at-least-once
  fixture: default-with-checkpoints
  advice: AT_LEAST_ONCE
  edits:
    - file: ReadingsJob.java
      old: 'KafkaSink.<String>builder()'
      new: 'KafkaSink.<String>builder().setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE)'
    - file: ReadingsJob.java
      old: 'import org.apache.flink.api.common.eventtime.WatermarkStrategy;'
      new: "import org.apache.flink.api.common.eventtime.WatermarkStrategy;\nimport org.apache.flink.connector.base.DeliveryGuarantee;"
