- name: keeps the first call
  fixture: lambda-for-each-batch
  advice: 'only once'
  edits:
    - {file: ShipmentSplit.java, old: "-> {\n                producer.initTransactions();", new: '-> {'}

- name: keeps the call in the loop
  fixture: lambda-for-each-batch
  advice: 'only once'
  stays: true
  edits:
    - {file: ShipmentSplit.java, old: "producer.initTransactions();\n            shipments", new: 'shipments'}
