- name: leaves the loop
  fixture: closed-in-the-handler-and-loop-goes-on
  advice: 'leave the loop'
  edits:
    - file: GrazingWriter.java
      old: "FencedException e) {\n        producer.close();"
      new: "FencedException e) {\n        producer.close(); break;"

- name: continues the loop
  fixture: closed-in-the-handler-and-loop-goes-on
  advice: 'leave the loop'
  stays: true
  edits:
    - file: GrazingWriter.java
      old: "FencedException e) {\n        producer.close();"
      new: "FencedException e) {\n        producer.close(); continue;"

- name: closes and returns
  fixture: static-health-flag
  advice: 'close the producer and leave'
  edits:
    - {file: InvoiceRelay.java, old: 'healthy = false;', new: 'healthy = false; producer.close(); return;'}

- name: closes and sets the flag of the loop
  fixture: static-health-flag
  advice: 'close the producer and leave'
  edits:
    - {file: InvoiceRelay.java, old: 'healthy = false;', new: 'healthy = false; producer.close(); stop();'}

- name: only closes
  fixture: static-health-flag
  advice: 'close the producer and leave'
  stays: true
  edits:
    - {file: InvoiceRelay.java, old: 'healthy = false;', new: 'healthy = false; producer.close();'}
