- name: ends the transaction on the sending thread
  fixture: anonymous-callback-class
  advice: 'from the sending thread'
  edits:
    - {file: TideTable.java, old: 'producer.commitTransaction();', new: 'written.set(true);'}
    - {file: TideTable.java, old: 'producer.abortTransaction();', new: ''}
    - file: TideTable.java
      old: 'producer.beginTransaction();'
      new: 'var written = new AtomicBoolean(); producer.beginTransaction();'
    - file: TideTable.java
      old: '});'
      new: '}); producer.flush(); if (written.get()) { producer.commitTransaction(); } else { producer.abortTransaction(); }'
    - file: TideTable.java
      old: 'package com.kestrelbay.tides;'
      new: "package com.kestrelbay.tides;\nimport java.util.concurrent.atomic.AtomicBoolean;"

- name: flushes on the sending thread
  fixture: flush-when-a-send-fails
  advice: 'call flush() from the sending thread'
  edits:
    - {file: RadarEchoes.java, old: 'producer.flush();', new: 'failed = true;'}
    - {file: RadarEchoes.java, old: 'public void echo', new: 'private volatile boolean failed; public void echo'}
    - {file: RadarEchoes.java, old: '});', new: '}); if (failed) { producer.flush(); }'}

- name: retries on the sending thread
  fixture: waits-for-another-send
  advice: 'call get() from the sending thread'
  edits:
    - {file: Weighbridge.java, old: 'retry(producer, weight);', new: 'failed.set(true);'}
    - {file: Weighbridge.java, old: 'producer.send(weight, ', new: 'var failed = new AtomicBoolean(); producer.send(weight, '}
    - {file: Weighbridge.java, old: '});', new: '}); producer.flush(); if (failed.get()) { retry(producer, weight); }'}
    - file: Weighbridge.java
      old: 'package com.slatequarry.scales;'
      new: "package com.slatequarry.scales;\nimport java.util.concurrent.atomic.AtomicBoolean;"

- name: closes on the sending thread
  fixture: initializes-when-fenced
  advice: 'close the producer and stop'
  edits:
    - {file: GravelOrders.java, old: 'producer.initTransactions();', new: 'fenced = true;'}
    - {file: GravelOrders.java, old: 'public void order', new: 'private volatile boolean fenced; public void order'}
    - file: GravelOrders.java
      old: 'String tons) {'
      new: 'String tons) { if (fenced) { producer.close(); throw new IllegalStateException("fenced"); }'
