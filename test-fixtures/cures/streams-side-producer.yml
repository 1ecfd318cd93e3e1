- name: writes with to()
  fixture: template-in-spring-topology
  advice: to() or context.forward()
  edits:
    - file: BookingTopology.java
      old: 'requests.peek((guest, seat) -> template.send("seat-changes", seat, guest))'
      new: |-
        requests.map((guest, seat) -> KeyValue.pair(seat, guest)).to("seat-changes");
            requests
    - file: BookingTopology.java
      old: 'package com.acme.ticket;'
      new: |-
        package com.acme.ticket;
        import org.apache.kafka.streams.KeyValue;

- name: forwards to a sink
  fixture: template-in-spring-topology
  advice: to() or context.forward()
  edits:
    - file: BookingTopology.java
      old: 'requests.peek((guest, seat) -> template.send("seat-changes", seat, guest))'
      new: |-
        requests.process(() -> new ContextualProcessor<String, String, String, String>() {
              public void process(Record<String, String> request) {
                context().forward(request.withKey(request.value()).withValue(request.key()));
              }
            }).to("seat-changes");
            requests
    - file: BookingTopology.java
      old: 'package com.acme.ticket;'
      new: |-
        package com.acme.ticket;
        import org.apache.kafka.streams.processor.api.ContextualProcessor;
        import org.apache.kafka.streams.processor.api.Record;

- name: sends in a transaction of the template
  fixture: template-in-spring-topology
  advice: to() or context.forward()
  stays: true
  edits:
    - file: BookingTopology.java
      old: 'template.send("seat-changes", seat, guest)'
      new: 'template.executeInTransaction(tx -> tx.send("seat-changes", seat, guest))'
    - {file: application.yml, old: 'acks: all', new: 'transaction-id-prefix: seats-${HOSTNAME}-'}
