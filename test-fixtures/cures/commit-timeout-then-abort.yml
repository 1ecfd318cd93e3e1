- name: retries the commit and then closes
  fixture: new-transaction-after-timeout
  advice: 'retry commitTransaction() a few times'
  edits:
    - file: RentalLog.java
      old: "producer.beginTransaction(); // expect: commit-timeout-then-abort (error)\n      write(canoe, guest);\n      producer.commitTransaction();"
      new: 'for (int i = 0; i < 3; i++) { try { producer.commitTransaction(); return; } catch (TimeoutException again) { e.addSuppressed(again); } } producer.close(); throw e;'
