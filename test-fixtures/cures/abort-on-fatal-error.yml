- name: closes and stops on fatal errors
  fixture: failing-abort-is-swallowed
  advice: 'first; there, close the producer and stop'
  edits:
    - file: SailTelemetry.java
      old: 'catch (KafkaException e)'
      new: 'catch (ProducerFencedException | OutOfOrderSequenceException | AuthorizationException fatal) { producer.close(); return; } catch (KafkaException e)'
    - file: SailTelemetry.java
      old: 'package net.windmere.sails;'
      new: "package net.windmere.sails;\nimport org.apache.kafka.common.errors.AuthorizationException;\nimport org.apache.kafka.common.errors.OutOfOrderSequenceException;\nimport org.apache.kafka.common.errors.ProducerFencedException;"

- name: only logs fatal errors
  fixture: failing-abort-is-swallowed
  advice: 'first; there, close the producer and stop'
  stays: true
  edits:
    - file: SailTelemetry.java
      old: 'catch (KafkaException e)'
      new: 'catch (ProducerFencedException | OutOfOrderSequenceException | AuthorizationException fatal) { log.error("Fatal", fatal); } catch (KafkaException e)'
    - file: SailTelemetry.java
      old: 'package net.windmere.sails;'
      new: "package net.windmere.sails;\nimport org.apache.kafka.common.errors.AuthorizationException;\nimport org.apache.kafka.common.errors.OutOfOrderSequenceException;\nimport org.apache.kafka.common.errors.ProducerFencedException;"
