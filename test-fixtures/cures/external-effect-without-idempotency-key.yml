- name: sets the header on the request
  fixture: flink-branch-beside-the-sink
  advice: header("Idempotency-Key",
  edits:
    - {file: ReadingsJob.java, old: '.POST(', new: '.header("Idempotency-Key", reading.split(";")[0]).POST('}

- name: sends a random key
  fixture: flink-branch-beside-the-sink
  advice: header("Idempotency-Key",
  stays: true
  edits:
    - {file: ReadingsJob.java, old: '.POST(', new: '.header("Idempotency-Key", UUID.randomUUID().toString()).POST('}
    - file: ReadingsJob.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: passes on the id from a record header
  fixture: alert-in-a-promised-pipeline
  advice: new HttpEntity<>(body, keyHeaders)
  edits:
    - {file: Arrivals.java, old: 'on(String ferry', new: 'on(String ferry, @Header("event-id") String eventId'}
    - {file: Arrivals.java, old: 'raiseAlert(ferry', new: 'raiseAlert(ferry, eventId'}
    - {file: Arrivals.java, old: 'raiseAlert(String ferry', new: 'raiseAlert(String ferry, String eventId'}
    - file: Arrivals.java
      old: 'rest.postForLocation'
      new: |-
        HttpHeaders headers = new HttpHeaders();
            headers.set("Idempotency-Key", eventId);
            rest.postForLocation
    - {file: Arrivals.java, old: 'incidents", ferry', new: 'incidents", new HttpEntity<>(ferry, headers)'}
    - file: Arrivals.java
      old: 'package example;'
      new: |-
        package example;
        import org.springframework.http.HttpEntity;
        import org.springframework.http.HttpHeaders;
        import org.springframework.messaging.handler.annotation.Header;
