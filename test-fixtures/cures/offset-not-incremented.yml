- name: adds one in the helper
  fixture: helper-takes-offset
  advice: 'offset() + 1'
  edits:
    - {file: CandleOrders.java, old: 'Metadata(offset)', new: 'Metadata(offset + 1)'}

- name: adds one in the caller
  fixture: helper-takes-offset
  advice: 'offset() + 1'
  edits:
    - {file: CandleOrders.java, old: 'order.offset()', new: 'order.offset() + 1'}
