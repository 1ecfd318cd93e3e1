- name: declares the effect
  fixture: call-of-an-unknown-library
  advice: Declare what it does
  edits:
    - file: .eoslint.yml
      new: |
        effects:
          - type: com.vendor.accounting.Ledger
            kind: database
            reads: [book]

- name: includes the sources
  fixture: call-of-an-unknown-library
  advice: include its sources
  edits:
    - file: src/main/java/com/vendor/accounting/Ledger.java
      new: |
        package com.vendor.accounting;
        public class Ledger {
          public int book(String order) { return order.length(); }
        }

- name: promises at-least-once
  fixture: listener-without-transaction
  advice: promise at-least-once
  edits:
    - {file: Invoices.java, old: '[exactly-once]', new: '[at-least-once]'}

- name: promises effectively-once
  fixture: listener-without-transaction
  advice: promise at-least-once
  stays: true
  edits:
    - {file: Invoices.java, old: '[exactly-once]', new: '[effectively-once]'}

- name: promises at-most-once
  fixture: loop-commits-first
  advice: promise at-most-once
  edits:
    - {file: OrderLog.java, old: '[at-least-once]', new: '[at-most-once]'}

- name: commits after the work
  fixture: loop-commits-first
  advice: Remove the cause
  edits:
    - {file: OrderLog.java, old: 'consumer.commitSync();', new: ''}
    - file: OrderLog.java
      old: "order.value());\n        }"
      new: "order.value());\n        }\n        consumer.commitSync();"

- name: waits for the send
  fixture: finding-is-suppressed
  advice: Remove the cause
  edits:
    - {file: Invoices.java, old: '// eoslint:ignore[unchecked-send] the broker is never down', new: ''}
    - {file: Invoices.java, old: '"invoices", order)', new: '"invoices", order).join()'}
