- name: compares the position
  fixture: loop-until-the-last-record
  advice: 'Compare consumer.position'
  edits:
    - {file: TideTable.java, old: 'next < end', new: 'consumer.position(TIDES) < end'}

- name: seeks once
  fixture: seek-before-each-poll
  advice: 'Seek only once'
  edits:
    - {file: TideTable.java, old: 'consumer.seek(TIDES, next);', new: ''}
    - {file: TideTable.java, old: 'long next = 0;', new: 'long next = 0; consumer.seek(TIDES, next);'}

- name: seeks to the position
  fixture: seek-before-each-poll
  advice: 'Seek only once'
  edits:
    - {file: TideTable.java, old: "next = tide.offset() + 1;\n      }", new: '} next = consumer.position(TIDES);'}
