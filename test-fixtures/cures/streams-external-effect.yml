- name: sets a field of the request
  fixture: grpc-call-in-foreach
  advice: request field or metadata
  edits:
    - {file: TaxiStreams.java, old: '.setCar(car)', new: '.setCar(car).setRequestId(ride + "-" + car)'}

- name: sets a random request id
  fixture: grpc-call-in-foreach
  advice: request field or metadata
  stays: true
  edits:
    - {file: TaxiStreams.java, old: '.setCar(car)', new: '.setCar(car).setRequestId(UUID.randomUUID().toString())'}
    - file: TaxiStreams.java
      old: 'package com.brookfield.taxi;'
      new: |-
        package com.brookfield.taxi;
        import java.util.UUID;

- name: sets the header on the request
  fixture: post-in-peek-method-reference
  advice: header("Idempotency-Key",
  edits:
    - {file: BookingPipeline.java, old: '.POST(', new: '.header("Idempotency-Key", seat + "-" + guest).POST('}

- name: sends the header in an HttpEntity
  fixture: rest-template-in-spring-topology
  advice: new HttpEntity<>(body, keyHeaders)
  edits:
    - {file: ParcelTopology.java, old: 'declare(parcel', new: 'declare(parcel, parcel + "-" + place'}
    - {file: ParcelTopology.java, old: 'declare(String parcel', new: 'declare(String parcel, String eventId'}
    - file: ParcelTopology.java
      old: 'return customs'
      new: |-
        HttpHeaders headers = new HttpHeaders();
            headers.set("Idempotency-Key", eventId);
            return customs
    - {file: ParcelTopology.java, old: 'parcel, String.class', new: 'new HttpEntity<>(parcel, headers), String.class'}
    - file: ParcelTopology.java
      old: 'package com.acme.parcel;'
      new: |-
        package com.acme.parcel;
        import org.springframework.http.HttpEntity;
        import org.springframework.http.HttpHeaders;

- name: declares the method
  fixture: rest-template-in-spring-topology
  page: list the method in `repeats`
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: ParcelTopology, kind: remote-service, repeats: [declare]}]

- name: writes a file per event
  fixture: lines-added-to-a-file
  advice: one file per event id
  edits:
    - {file: CatchLog.java, old: 'add(boat', new: 'add(caught.split(";")[0], boat'}
    - {file: CatchLog.java, old: 'void add(', new: 'void add(String eventId, '}
    - {file: CatchLog.java, old: '"/data/catches.csv"', new: '"/data", eventId + ".csv"'}
    - {file: CatchLog.java, old: ', StandardOpenOption.APPEND', new: ''}

- name: appends to a file per event
  fixture: lines-added-to-a-file
  advice: one file per event id
  stays: true
  edits:
    - {file: CatchLog.java, old: 'add(boat', new: 'add(caught.split(";")[0], boat'}
    - {file: CatchLog.java, old: 'void add(', new: 'void add(String eventId, '}
    - {file: CatchLog.java, old: '"/data/catches.csv"', new: '"/data", eventId + ".csv"'}

- name: declares the file method
  fixture: lines-added-to-a-file
  page: list the method in `repeats`
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: CatchLog, kind: file, repeats: [add]}]
