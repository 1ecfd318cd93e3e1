- name: flushes first
  fixture: closed-at-once
  advice: 'Call flush() first'
  edits:
    - file: NecklaceExport.java
      old: 'producer.close('
      new: |-
        producer.flush();
            producer.close(

- name: closes without a timeout
  fixture: closed-at-once
  advice: 'Call flush() first'
  edits:
    - {file: NecklaceExport.java, old: 'Duration.ZERO', new: ''}

- name: flushes before the sends
  fixture: closed-at-once
  advice: 'Call flush() first'
  stays: true
  edits:
    - file: NecklaceExport.java
      old: 'for (String'
      new: |-
        producer.flush();
            for (String

- name: closes with try-with-resources
  fixture: callback-as-a-lambda
  advice: try-with-resources
  edits:
    - {file: StampDuty.java, old: 'var producer', new: 'try (var producer'}
    - {file: StampDuty.java, old: 'StringSerializer());', new: 'StringSerializer())) {'}
    - file: StampDuty.java
      old: '});'
      new: |-
        });
              }
