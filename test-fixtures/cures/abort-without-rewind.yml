- name: seeks to the committed offsets
  fixture: rewind-for-the-wrong-outcome
  advice: 'seek each assigned partition to its committed offset'
  edits:
    - file: MoistureAlarms.java
      old: 'moistures.abortTransaction();'
      new: 'moistures.abortTransaction(); var committed = peats.committed(peats.assignment()); for (var p : peats.assignment()) { var at = committed.get(p); if (at != null) { peats.seek(p, at.offset()); } else { peats.seekToBeginning(List.of(p)); } }'
    - {file: MoistureAlarms.java, old: 'startAgain(batch);', new: ''}

- name: rethrows the failure
  fixture: rewind-for-the-wrong-outcome
  advice: 'seek each assigned partition to its committed offset'
  edits:
    - {file: MoistureAlarms.java, old: 'return Outcome.FAILED;', new: 'throw failure;'}
    - {file: MoistureAlarms.java, old: 'startAgain(batch);', new: ''}

- name: seeks to the first aborted records
  fixture: abort-of-unbalanced-batch
  advice: 'the offset of its first aborted record'
  edits:
    - file: ClearingLoop.java
      old: 'cleared.abortTransaction();'
      new: 'cleared.abortTransaction(); for (var p : batch.partitions()) { bookings.seek(p, batch.records(p).get(0).offset()); }'

- name: throws and stops
  fixture: abort-of-unbalanced-batch
  advice: 'the offset of its first aborted record'
  edits:
    - file: ClearingLoop.java
      old: "cleared.abortTransaction(); // expect: abort-without-rewind (error)\n        continue;"
      new: 'cleared.abortTransaction(); throw new IllegalStateException("unbalanced");'

- name: seeks past the first aborted records
  fixture: abort-of-unbalanced-batch
  advice: 'the offset of its first aborted record'
  stays: true
  edits:
    - file: ClearingLoop.java
      old: 'cleared.abortTransaction();'
      new: 'cleared.abortTransaction(); for (var p : batch.partitions()) { bookings.seek(p, batch.records(p).get(0).offset() + 1); }'

- name: passes the error on
  fixture: reactor-goes-on-after-abort
  advice: 'abort().then(Mono.error(error))'
  edits:
    - {file: Pricing.java, old: 'transactions.abort()', new: 'transactions.abort().then(Mono.error(error))'}
    - {file: Pricing.java, old: 'package com.acme;', new: "package com.acme;\nimport reactor.core.publisher.Mono;"}

- name: completes after the abort
  fixture: reactor-goes-on-after-abort
  advice: 'abort().then(Mono.error(error))'
  stays: true
  edits:
    - {file: Pricing.java, old: 'transactions.abort()', new: 'transactions.abort().then(Mono.empty())'}
    - {file: Pricing.java, old: 'package com.acme;', new: "package com.acme;\nimport reactor.core.publisher.Mono;"}
